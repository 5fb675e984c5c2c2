package main

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path"
	"strings"
	"syscall"
)

// checkProcesses finds stopped processes and those of netops.
func checkProcesses(node *nodeView, report func(kind, what string)) error {
	for _, p := range node.processes {
		if state := stateOf(p.pid); state == "T" || state == "t" {
			report("stopped", fmt.Sprintf("%s (pid %d)", p.command, p.pid))
		}
		if p.isNetops() {
			report("process", fmt.Sprintf("%s (pid %d)", p.command, p.pid))
		}
	}
	return nil
}

// freezerFiles show whether a cgroup itself was frozen, in v1 and v2. dirs are the possible mount points below
// cgroupRoot.
var freezerFiles = []struct {
	controller, file string
	dirs             []string
}{
	{"freezer", "freezer.self_freezing", []string{"freezer"}},
	{"", "cgroup.freeze", []string{"", "unified"}},
}

// checkFreezers finds frozen cgroups below the node's. Docker itself reports a frozen node.
func checkFreezers(node *nodeView, report func(kind, what string)) error {
	seen := map[string]bool{}
	for _, p := range node.processes {
		found := false
		for _, freezer := range freezerFiles {
			cgroup, ok := p.cgroups[freezer.controller]
			if !ok {
				continue
			}
			dir, ok := cgroupDir(cgroup, freezer.dirs)
			if !ok {
				continue
			}
			found = true
			for ; isBelowNode(cgroup, node.containerID); cgroup, dir = path.Dir(cgroup), path.Dir(dir) {
				file := path.Join(dir, freezer.file)
				if seen[file] {
					continue
				}
				frozen, err := os.ReadFile(file)
				if err != nil && !errors.Is(err, fs.ErrNotExist) && !errors.Is(err, syscall.ENODEV) {
					return err
				}
				seen[file] = true
				if strings.TrimSpace(string(frozen)) == "1" {
					_, inside, _ := strings.Cut(cgroup, node.containerID)
					report("frozen", inside)
				}
			}
		}
		if !found && stateOf(p.pid) != "" {
			return fmt.Errorf("the cgroups of %s (pid %d) are not mounted: %v", p.command, p.pid, p.cgroups)
		}
	}
	return nil
}

// cpuLimitFiles hold a cgroup's CPU quota, in v1 and v2. Their content begins with unlimited if there is none.
var cpuLimitFiles = []struct {
	controller, file, unlimited string
	dirs                        []string
}{
	{"cpu", quotaFile, "-1", []string{"cpu", "cpu,cpuacct"}},
	{"", "cpu.max", "max", []string{""}},
}

// checkCPULimits finds a node with a CPU limit, and pod quotas that were not restored.
func checkCPULimits(node *nodeView, report func(kind, what string)) error {
	cgroups, err := cgroupsOf(node.pid)
	if err != nil {
		return err
	}
	for _, limit := range cpuLimitFiles {
		cgroup, ok := cgroups[limit.controller]
		if !ok {
			continue
		}
		// The init process may have moved to a child of the container's cgroup.
		if cgroup = containerCgroup(cgroup); cgroup == "" {
			continue
		}
		dir, ok := cgroupDir(cgroup, limit.dirs)
		if !ok {
			continue
		}
		text, err := os.ReadFile(path.Join(dir, limit.file))
		if errors.Is(err, fs.ErrNotExist) {
			continue // the other version of cgroups
		}
		if err != nil {
			return err
		}
		if value := strings.TrimSpace(string(text)); !strings.HasPrefix(value, limit.unlimited) {
			report("limit", limit.file+" is "+value)
		}
		if err := findSavedQuotas(dir, report); err != nil {
			return err
		}
	}
	return nil
}

// isBelowNode reports whether a cgroup is a descendant of the node's.
func isBelowNode(cgroup, node string) bool {
	return strings.Contains(path.Dir(cgroup), node)
}

// cgroupDir returns the directory of a cgroup under the first mount point that has it.
func cgroupDir(cgroup string, dirs []string) (string, bool) {
	for _, dir := range dirs {
		candidate := path.Join(cgroupRoot, dir, cgroup)
		if _, err := os.Stat(candidate); err == nil {
			return candidate, true
		}
	}
	return "", false
}
