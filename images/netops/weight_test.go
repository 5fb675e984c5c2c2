package main

import (
	"path"
	"testing"
	"time"
)

func TestAYieldingNodeRegainsItsWeightGradually(t *testing.T) {
	for file, unit := range map[string]int64{"cpu.weight": 1, "cpu.shares": 10} {
		k := newFakeKernel(t)
		k.write("node/"+file, "4096\n")
		cgroup := path.Join(k.root, "node")
		var keeper weightKeeper
		for step, want := range []int64{12, 1, 1, 2, 3, 5, 8, 12, 12} {
			if step == 1 {
				if err := setWeight(cgroup, yieldingWeight); err != nil {
					t.Fatal(err)
				}
			}
			keeper.keep(cgroup, 12, time.Duration(step)*15*time.Second)
			if got := numberOr(cgroup, file, 0); got != want*unit {
				t.Errorf("%s is %d at step %d, want %d", file, got, step, want*unit)
			}
		}
	}
}

func TestANewKeeperEndsALeftoverYield(t *testing.T) {
	k := newFakeKernel(t)
	k.write("node/cpu.weight", "1\n")
	cgroup := path.Join(k.root, "node")
	new(weightKeeper).keep(cgroup, 12, time.Hour)
	if got := weightOf(cgroup); got != 12 {
		t.Errorf("the weight is %d", got)
	}
}
