package main

import (
	"os"
	"runtime"
	"strings"
	"sync"
	"syscall"

	"golang.org/x/sys/unix"
)

// enterHostCgroupNamespace re-executes netops in the cgroup namespace of PID 1. Podman's service gives each container a
// private one, whatever was requested, and the cgroup paths of other containers cannot be resolved from there.
func enterHostCgroupNamespace() {
	ours, _ := os.Readlink("/proc/self/ns/cgroup")
	hosts, err := os.Readlink("/proc/1/ns/cgroup")
	if err != nil || ours == hosts {
		return
	}
	namespace, err := os.Open("/proc/1/ns/cgroup")
	if err != nil {
		return
	}
	defer namespace.Close()
	// setns affects only this thread. After the exec, the whole process has the namespace.
	runtime.LockOSThread()
	if unix.Setns(int(namespace.Fd()), unix.CLONE_NEWCGROUP) == nil {
		_ = syscall.Exec("/proc/self/exe", os.Args, os.Environ())
	}
}

// mountRoots are the cgroups at the root of each mounted hierarchy, by controller. If Docker itself runs in a
// container, only that container's subtree is mounted, but /proc/PID/cgroup shows full paths.
var mountRoots = sync.OnceValue(func() map[string]string {
	mounts, err := os.ReadFile("/proc/self/mountinfo")
	if err != nil {
		return nil
	}
	return parseMountRoots(string(mounts))
})

func parseMountRoots(mounts string) map[string]string {
	roots := map[string]string{}
	for line := range strings.SplitSeq(mounts, "\n") {
		where, what, _ := strings.Cut(line, " - ")
		mount, system := strings.Fields(where), strings.Fields(what)
		if len(mount) < 5 || len(system) < 3 || !strings.HasPrefix(mount[4], cgroupRoot) {
			continue
		}
		root := strings.TrimSuffix(mount[3], "/")
		switch system[0] {
		case "cgroup":
			for controller := range strings.SplitSeq(system[2], ",") {
				roots[controller] = root
			}
		case "cgroup2":
			roots[""] = root
		}
	}
	return roots
}

// parseCgroups parses /proc/PID/cgroup. Each path is relative to the mount point of its hierarchy.
func parseCgroups(text string) map[string]string { return cgroupsRelativeTo(mountRoots(), text) }

func cgroupsRelativeTo(roots map[string]string, text string) map[string]string {
	cgroups := map[string]string{}
	for line := range strings.SplitSeq(strings.TrimSpace(text), "\n") {
		parts := strings.SplitN(line, ":", 3)
		if len(parts) != 3 {
			continue
		}
		for controller := range strings.SplitSeq(parts[1], ",") {
			root, mounted := roots[controller]
			if !mounted && len(roots) > 0 {
				continue // the kernel may list v1 and v2 hierarchies, but only mounted ones are usable
			}
			below, inside := strings.CutPrefix(parts[2], root+"/")
			if inside {
				below = "/" + below
			} else {
				below = parts[2]
			}
			cgroups[controller] = below
		}
	}
	return cgroups
}
