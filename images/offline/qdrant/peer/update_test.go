package peer

import (
	"testing"

	"aeterna.chaos/qdrant/consensus"
)

func TestAWriteIsSentAgainOnlyIfAReplicaWasRefilledMeanwhile(t *testing.T) {
	with := func(third consensus.Replica) *consensus.Shard {
		active := consensus.Replica{State: consensus.Active, Since: 1}
		return &consensus.Shard{Replicas: map[consensus.PeerID]consensus.Replica{1: active, 2: active, 3: third}}
	}
	before := with(consensus.Replica{State: consensus.Active, Since: 1})
	for third, again := range map[consensus.Replica]bool{
		{State: consensus.Active, Since: 1}:  false,
		{State: consensus.Dead, Since: 5}:    false,
		{State: consensus.Partial, Since: 6}: true,
		{State: consensus.Active, Since: 7}:  true,
	} {
		if refilledSince(before, with(third)) != again {
			t.Errorf("with the third replica %v, sending again should be %v", third, again)
		}
	}
}
