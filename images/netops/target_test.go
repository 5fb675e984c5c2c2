package main

import (
	"strings"
	"testing"
)

const (
	someNode = "0123456789abcdef0123456789abcdef0123456789abcdef0123456789abcdef"
	someID   = "fedcba9876543210fedcba9876543210fedcba9876543210fedcba9876543210"
	someUID  = "12345678-1234-1234-1234-123456789abc"
)

func TestPodAndContainerAreParsedFromCgroupPaths(t *testing.T) {
	for _, c := range []struct{ path, pod, member string }{
		{"/docker/" + someNode, "", ""},
		{"/docker/" + someNode + "/kubepods/burstable/pod" + someUID + "/" + someID, someUID, someID},
		{"/docker/" + someNode + "/kubepods/pod" + someUID + "/" + someID + "/below", someUID, someID},
		{"/system.slice/docker-" + someNode + ".scope/kubelet/kubepods.slice/kubepods-pod" +
			strings.ReplaceAll(someUID, "-", "_") + ".slice/cri-containerd-" + someID + ".scope", someUID, someID},
	} {
		p := process{cgroups: map[string]string{"freezer": c.path}}
		if p.podUID() != c.pod || p.podContainerID() != c.member {
			t.Errorf("%s: got pod %q, member %q", c.path, p.podUID(), p.podContainerID())
		}
	}
}

func TestPodCgroupEndsAtThePod(t *testing.T) {
	want := "/docker/" + someNode + "/kubepods/burstable/pod" + someUID
	if got := podCgroup(want + "/" + someID); got != want {
		t.Errorf("got %s", got)
	}
	want = "/kubepods.slice/kubepods-pod" + strings.ReplaceAll(someUID, "-", "_") + ".slice"
	if got := podCgroup(want + "/cri-containerd-" + someID + ".scope"); got != want {
		t.Errorf("got %s", got)
	}
}

func TestOnlyStoppedOrFrozenTasksAreSuspended(t *testing.T) {
	for _, c := range []struct {
		name        string
		before, now taskSample
		held        bool
	}{
		{"runs", taskSample{"S", "futex_do_wait", "1"}, taskSample{"S", "futex_do_wait", "1"}, false},
		{"frozen where it slept", taskSample{"D", "futex_do_wait", "1"}, taskSample{"D", "futex_do_wait", "1"}, true},
		{"repeated I/O waits", taskSample{"D", "io", "1"}, taskSample{"D", "io", "2"}, false},
		{"woke from an I/O wait", taskSample{"D", "io", "1"}, taskSample{"S", "", "1"}, false},
		{"in the freezer's trap", taskSample{"S", "x", "1"}, taskSample{"S", "do_freezer_trap", "1"}, true},
		{"stopped by a signal", taskSample{"S", "x", "1"}, taskSample{"T", "do_signal_stop", "1"}, true},
	} {
		if got := c.before.suspended(c.now); got != c.held {
			t.Errorf("%s: got %v", c.name, got)
		}
	}
}

func TestAKilledProcessIsDying(t *testing.T) {
	stat := func(state, flags, pending string) string {
		return "7 (a b) " + state + " 1 7 7 0 -1 " + flags + strings.Repeat(" 0", 21) + " " + pending + " 0 0 0"
	}
	for line, want := range map[string]bool{
		stat("R", "4194304", "0"):     false,
		stat("T", "4194304", "16384"): false, // SIGTERM is pending
		stat("R", "4194304", "256"):   true,
		stat("R", "4195328", "0"):     true,
		stat("R", "4194308", "0"):     true,
		"":                            true,
	} {
		if got := dying(line); got != want {
			t.Errorf("dying(%q) = %v", line, got)
		}
	}
}

func TestAnExitingProcessHasLeftItsContainer(t *testing.T) {
	node := "/docker/" + someNode
	for cgroups, leaving := range map[string]bool{
		"6:freezer:/\n0::" + node:            true,
		"6:freezer:" + node + "\n0::" + node: false,
		"0::" + node:                         false,
	} {
		if got := (process{cgroups: cgroupsRelativeTo(nil, cgroups)}).leftContainer(someNode); got != leaving {
			t.Errorf("leaving is %v for %q", got, cgroups)
		}
	}
}
