package main

import (
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
)

func TestPodQuotasAreLoweredAndRestoredWithTheNodes(t *testing.T) {
	k := fakeCgroups{t: t, dir: t.TempDir()}
	node := "cpu/docker/" + someNode
	pod, member, small := node+"/kubepods/pod1", node+"/kubepods/pod1/ab12", node+"/kubepods/pod2"
	had := map[string]string{node: "-1", node + "/kubepods": "-1", pod: "100000", member: "100000", small: "10000"}
	for cgroup, quota := range had {
		k.write(cgroup+"/"+quotaFile, quota)
		k.write(cgroup+"/"+periodFile, "100000")
	}
	quotas := func() map[string]string {
		now := map[string]string{}
		for cgroup := range had {
			now[cgroup] = k.read(cgroup + "/" + quotaFile)
		}
		return now
	}
	limitTo := func(millicores uint64) {
		t.Helper()
		if err := setCPULimit(k.dir, k.cgroups("/docker/"+someNode), millicores); err != nil {
			t.Fatal(err)
		}
	}
	notes := func() (found []string) {
		err := findSavedQuotas(filepath.Join(k.dir, node), func(_, what string) { found = append(found, what) })
		if err != nil {
			t.Fatal(err)
		}
		return found
	}

	for _, millicores := range []uint64{500, 200} { // the second limit must not save the first as the original
		limitTo(millicores)
	}
	want := map[string]string{node: "20000", node + "/kubepods": "-1", pod: "20000", member: "20000", small: "10000"}
	if got := quotas(); !maps.Equal(got, want) {
		t.Errorf("limited: got %v, want %v", got, want)
	}
	if found := notes(); len(found) != 2 || !strings.Contains(found[0], "had 100000") {
		t.Errorf("the residue check found %q", found)
	}

	limitTo(0)
	if got := quotas(); !maps.Equal(got, had) {
		t.Errorf("freed: got %v, want %v", got, had)
	}
	if found := notes(); len(found) != 0 {
		t.Errorf("left: %q", found)
	}
}

func TestDescendantCgroupsListsParentsFirst(t *testing.T) {
	dir := t.TempDir()
	for _, cgroup := range []string{"pod/ab/" + savedQuotaPrefix + "5", "pod/" + savedQuotaPrefix + "7"} {
		if err := os.MkdirAll(filepath.Join(dir, cgroup), 0o755); err != nil {
			t.Fatal(err)
		}
	}
	cgroups, err := descendantCgroups(dir)
	outer, inner := slices.Index(cgroups, dir+"/pod/"+savedQuotaPrefix+"7"), slices.Index(cgroups, dir+"/pod/ab/"+savedQuotaPrefix+"5")
	if err != nil || outer < 0 || outer > inner {
		t.Errorf("%v, %v: a pod's quota must be restored before its container's", cgroups, err)
	}
}
