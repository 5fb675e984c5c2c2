package main

import (
	"slices"
	"testing"
)

func TestKubeadmsFlagsAreTheKubeletsWithThePresentAddress(t *testing.T) {
	got := kubeletFlagsOf("KUBELET_KUBEADM_ARGS=\"--hostname-override=node-1 --node-ip=172.18.0.3 --node-labels=zone=a,\"\n", "172.18.0.7")
	want := []string{"hostname-override=node-1", "node-labels=zone=a,", "node-ip=172.18.0.7"}
	if !slices.Equal(got, want) {
		t.Errorf("got %q, want %q", got, want)
	}
}

func TestTheNetworkIsFoundInWhatKindTellsKubeadm(t *testing.T) {
	got, err := kindNetwork("kind: InitConfiguration\n---\nkind: ClusterConfiguration\nnetworking:\n  podSubnet: 10.42.0.0/16\n  serviceSubnet: 10.43.0.0/16\n")
	if err != nil || got.ClusterCIDR != "10.42.0.0/16" {
		t.Errorf("got %+v, %v", got, err)
	}
	if _, err := kindNetwork("kind: InitConfiguration\n"); err == nil {
		t.Error("settings without a network must be refused")
	}
}

func TestANodeOfKindIsToldNothing(t *testing.T) {
	o, err := parse([]string{"kind"}, func(string) string { return "" })
	if err != nil || !o.kind || o.snapshotter != "overlayfs" || o.pauseImage != kindPauseImage {
		t.Errorf("got %+v, %v", o, err)
	}
	if _, err := parse([]string{"kind", "--debug"}, func(string) string { return "" }); err == nil {
		t.Error("what kind does not say must be refused")
	}
}
