package main

import (
	"fmt"
	"os"
	"path"
	"slices"
	"strings"
	"time"
)

// A task stops at its next return from the kernel; one that does not return in
// this time hangs in the kernel anyway.
const freezing = 2 * time.Second

// hostGroups is where the host's control groups are mounted in our container: what
// the host's first process sees may be closed to us.
const hostGroups = "/host-cgroup"

// freezer is how a control group is frozen, in the older and in the newer kind
// of hierarchy.
type freezer struct {
	file, on, off string
	// tell is where the kernel says that all below it stands still, in the line done.
	tell, done string
}

// freezerOf is the freezer of the part of a process's control group that narrow leaves, below the folder where the groups are mounted.
func freezerOf(folder string, p process, narrow func(string) string) (freezer, error) {
	if group := narrow(p.groups["freezer"]); group != "" {
		file := path.Join(folder, "freezer", group, "freezer.state")
		return freezer{file, "FROZEN", "THAWED", file, "FROZEN"}, nil
	}
	if group := narrow(p.groups[""]); group != "" && !p.isExiting() {
		return unifiedFreezer(path.Join(folder, group)), nil
	}
	return freezer{}, fmt.Errorf("its control groups %v have no freezer of their own", p.groups)
}

func unifiedFreezer(group string) freezer {
	return freezer{path.Join(group, "cgroup.freeze"), "1", "0", path.Join(group, "cgroup.events"), "frozen 1"}
}

// inFrozenGroup is what the newer kind of hierarchy says of a process's own group once all in it stand still, whoever froze a group
// further up. They sleep there as others do, in a place that not every kernel names.
func inFrozenGroup(folder string, p process) bool {
	group, there := p.groups[""]
	if !there || p.groups["freezer"] != "" {
		return false
	}
	frozen, err := unifiedFreezer(path.Join(folder, group)).isFrozen()
	return frozen && err == nil
}

func (f freezer) ask(frozen bool) error {
	value := f.off
	if frozen {
		value = f.on
	}
	return os.WriteFile(f.file, []byte(value), 0)
}

// isFrozen is what the kernel says now, a freezer further up included.
func (f freezer) isFrozen() (bool, error) {
	text, err := os.ReadFile(f.tell)
	return slices.Contains(strings.Split(strings.TrimSpace(string(text)), "\n"), f.done), err
}

func (f freezer) awaitFrozen() error {
	for end := time.Now().Add(freezing); ; time.Sleep(time.Millisecond) {
		frozen, err := f.isFrozen()
		if frozen || err != nil {
			return err
		}
		if time.Now().After(end) {
			return fmt.Errorf("%s: not all below it stand still after %s", f.file, freezing)
		}
		// The older kind stops halfway at what waits in the kernel, until it is asked again.
		if err := f.ask(true); err != nil {
			return err
		}
	}
}
