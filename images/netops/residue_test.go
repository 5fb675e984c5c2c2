package main

import (
	"os"
	"slices"
	"testing"

	"github.com/vishvananda/netlink/nl"
)

func TestTheMarkerIsFoundInNamesAndComments(t *testing.T) {
	message := []byte("\x01\x00comment\x00aeterna-chaos: cut zone-b\x00\x00AETERNA-CHAOS-IN\x00tail")
	want := []string{"aeterna-chaos: cut zone-b", "AETERNA-CHAOS-IN"}
	if got := findMarkers(message); !slices.Equal(got, want) {
		t.Errorf("got %q, want %q", got, want)
	}
	if got := findMarkers([]byte("aeterna-postgres KUBE-FIREWALL")); got != nil {
		t.Errorf("got %q from rules that are not ours", got)
	}
}

func TestStatFieldSkipsParenthesesInComm(t *testing.T) {
	if got := statField("12 (a) T (b) S 1 12", 0); got != "S" {
		t.Errorf("got %q", got)
	}
	if got := statField("12 (sleep) T 1 12", 0); got != "T" {
		t.Errorf("got %q", got)
	}
}

func TestAMountIsReadWithAndWithoutOptionalFields(t *testing.T) {
	for line, want := range map[string][2]string{
		"36 35 98:0 / /data rw,noatime shared:1 - ext4 /dev/loop3 rw": {"/data", "/dev/loop3"},
		"36 35 98:0 / /data rw - ext4 /dev/vda1 rw":                   {"/data", "/dev/vda1"},
		"": {"", ""},
	} {
		if point, source := parseMount(line); point != want[0] || source != want[1] {
			t.Errorf("%q: got %q from %q", line, point, source)
		}
	}
}

func TestIsBelowNodeAcceptsOnlyDescendants(t *testing.T) {
	for cgroup, want := range map[string]bool{
		"/docker/abc":               false,
		"/docker/abc/kubepods/pod1": true,
		"/docker/abcd":              false,
		"/docker/other/kubepods":    false,
		"/":                         false,
	} {
		if got := isBelowNode(cgroup, "abc"); got != want {
			t.Errorf("%s: got %v", cgroup, got)
		}
	}
}

func TestCommandAndStateOfTheTestProcess(t *testing.T) {
	if got := commandOf(os.Getpid()); got == "" {
		t.Error("no command")
	}
	if got := stateOf(os.Getpid()); got != "R" && got != "S" {
		t.Errorf("state %q", got)
	}
}

func TestAnInterruptedDumpIsRetried(t *testing.T) {
	asked := 0
	found, err := retryDump(func() (int, error) {
		asked++
		if asked < 3 {
			return 0, nl.ErrDumpInterrupted
		}
		return 7, nil
	})
	if found != 7 || err != nil {
		t.Errorf("%d, %v", found, err)
	}
	if _, err := retryDump(func() (int, error) { return 0, nl.ErrDumpInterrupted }); err == nil {
		t.Error("an interrupted dump was accepted")
	}
}
