package main

import (
	"fmt"
	"os"
	"path"
	"slices"
	"strings"
	"time"
)

// A task stops when it next returns from the kernel. One that takes longer than this is stuck there.
const freezeTimeout = 2 * time.Second

// cgroupRoot is where the host's cgroups are mounted in the netops container. Access through /proc/1/root may be
// denied.
const cgroupRoot = "/host-cgroup"

// freezer controls the freezer of one cgroup, in v1 or v2.
type freezer struct {
	file, frozenValue, thawedValue string
	// statusFile contains frozenLine once all tasks in and below the cgroup are frozen.
	statusFile, frozenLine string
}

// freezerOf returns the freezer of an ancestor of the process's cgroup. The function ancestor selects it, or returns ""
// if there is none. A process outside any container therefore never leads to the host's root cgroup.
func freezerOf(dir string, p process, ancestor func(string) string) (freezer, error) {
	if cgroup := ancestor(p.cgroups["freezer"]); cgroup != "" {
		file := path.Join(dir, "freezer", cgroup, "freezer.state")
		return freezer{file, "FROZEN", "THAWED", file, "FROZEN"}, nil
	}
	if cgroup := ancestor(p.cgroups[""]); cgroup != "" && !p.isExiting() {
		return v2Freezer(path.Join(dir, cgroup)), nil
	}
	return freezer{}, fmt.Errorf("its cgroups %v have no usable freezer", p.cgroups)
}

func v2Freezer(cgroup string) freezer {
	return freezer{path.Join(cgroup, "cgroup.freeze"), "1", "0", path.Join(cgroup, "cgroup.events"), "frozen 1"}
}

// inFrozenCgroup reports whether a process's v2 cgroup is frozen, itself or through an ancestor. The process state does
// not show this: such tasks sleep like any other, and not every kernel provides their wchan.
func inFrozenCgroup(dir string, p process) bool {
	cgroup, ok := p.cgroups[""]
	if !ok || p.cgroups["freezer"] != "" {
		return false
	}
	frozen, err := v2Freezer(path.Join(dir, cgroup)).isFrozen()
	return frozen && err == nil
}

func (f freezer) setFrozen(frozen bool) error {
	value := f.thawedValue
	if frozen {
		value = f.frozenValue
	}
	return os.WriteFile(f.file, []byte(value), 0)
}

// isFrozen is also true if an ancestor is frozen.
func (f freezer) isFrozen() (bool, error) {
	text, err := os.ReadFile(f.statusFile)
	return slices.Contains(strings.Split(strings.TrimSpace(string(text)), "\n"), f.frozenLine), err
}

func (f freezer) awaitFrozen() error {
	for end := time.Now().Add(freezeTimeout); ; time.Sleep(time.Millisecond) {
		frozen, err := f.isFrozen()
		if frozen || err != nil {
			return err
		}
		if time.Now().After(end) {
			return fmt.Errorf("%s: not all tasks are frozen after %s", f.file, freezeTimeout)
		}
		// In cgroup v1, a task that waits in the kernel leaves the state at FREEZING until the request is repeated.
		if err := f.setFrozen(true); err != nil {
			return err
		}
	}
}
