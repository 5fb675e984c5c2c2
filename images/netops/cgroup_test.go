package main

import (
	"os"
	"path"
	"strconv"
	"strings"
	"testing"
)

const otherNode = "abcdefabcdefabcdefabcdefabcdefabcdefabcdefabcdefabcdefabcdefabcd"

// fakeCgroups is a v1 or v2 cgroup tree with two nodes. Each has its own processes and one pod.
type fakeCgroups struct {
	t       *testing.T
	dir     string
	unified bool
}

func onBothVersions(t *testing.T, test func(t *testing.T, k fakeCgroups)) {
	for name, unified := range map[string]bool{"cgroup v1": false, "cgroup v2": true} {
		t.Run(name, func(t *testing.T) {
			k := fakeCgroups{t, t.TempDir(), unified}
			for _, node := range []string{someNode, otherNode} {
				k.setUsage(node, 7_000_000_000, 300<<20)
				for _, cgroup := range []string{"/docker/" + node, initCgroup(node), podContainerCgroup(node)} {
					k.freeze(cgroup, false)
				}
			}
			test(t, k)
		})
	}
}

func initCgroup(node string) string { return "/docker/" + node + "/init" }

func podContainerCgroup(node string) string {
	return "/docker/" + node + "/kubepods/pod" + someUID + "/" + someID
}

func (k fakeCgroups) write(file, text string) {
	k.t.Helper()
	file = path.Join(k.dir, file)
	if err := os.MkdirAll(path.Dir(file), 0o755); err != nil {
		k.t.Fatal(err)
	}
	if err := os.WriteFile(file, []byte(text), 0o644); err != nil {
		k.t.Fatal(err)
	}
}

func (k fakeCgroups) read(file string) string {
	text, _ := os.ReadFile(path.Join(k.dir, file))
	return string(text)
}

func (k fakeCgroups) cgroups(cgroup string) map[string]string {
	if k.unified {
		return map[string]string{"": cgroup}
	}
	return map[string]string{"freezer": cgroup, "cpu": cgroup, "cpuacct": cgroup, "memory": cgroup, "": cgroup}
}

func (k fakeCgroups) processIn(cgroup string) process {
	return process{pid: 1, cgroups: k.cgroups(cgroup)}
}

// setUsage writes a node's accounting files.
func (k fakeCgroups) setUsage(node string, nanos, bytes int) {
	cgroup := "docker/" + node
	if k.unified {
		k.write(cgroup+"/cpu.stat", "usage_usec "+strconv.Itoa(nanos/1000)+"\nthrottled_usec 5\n")
		k.write(cgroup+"/memory.stat", "anon "+strconv.Itoa(bytes)+"\nfile 12\n")
		k.write(cgroup+"/cpu.max", "max 100000\n")
		return
	}
	k.write("cpuacct/"+cgroup+"/cpuacct.usage", strconv.Itoa(nanos)+"\n")
	k.write("cpu/"+cgroup+"/cpu.stat", "nr_periods 1\nthrottled_time 5000\n")
	k.write("memory/"+cgroup+"/memory.stat", "rss 1\ntotal_rss "+strconv.Itoa(bytes)+"\n")
	k.write("cpu/"+cgroup+"/cpu.cfs_quota_us", "-1")
}

// freeze does what the kernel does when a cgroup, or one further up, is frozen.
func (k fakeCgroups) freeze(cgroup string, frozen bool) {
	if k.unified {
		k.write(cgroup+"/cgroup.events", "populated 1\nfrozen "+map[bool]string{true: "1", false: "0"}[frozen]+"\n")
		return
	}
	k.write("freezer"+cgroup+"/freezer.state", map[bool]string{true: "FROZEN\n", false: "THAWED\n"}[frozen])
}

// sleepingTask samples a sleeping task. Only the v1 freezer changes its state.
func (k fakeCgroups) sleepingTask(frozen bool) taskSample {
	if frozen && !k.unified {
		return taskSample{"D", "futex_do_wait", "1"}
	}
	return taskSample{"S", "futex_do_wait", "1"}
}

// report builds the output of `processes` for a node with one process of its own and one in a pod, given the frozen
// cgroups.
func (k fakeCgroups) report(node string, frozen ...string) processReport {
	report := newProcessReport(node)
	for _, cgroup := range []string{initCgroup(node), podContainerCgroup(node)} {
		ok := false
		for _, one := range frozen {
			ok = ok || strings.HasPrefix(cgroup, one)
		}
		k.freeze(cgroup, ok)
		read := k.sleepingTask(ok)
		report.add(k.processIn(cgroup), "sleep", read.suspended(read) || inFrozenCgroup(k.dir, k.processIn(cgroup)))
	}
	return report
}

func TestFrozenProcessesAreCountedPerNodeAndPod(t *testing.T) {
	onBothVersions(t, func(t *testing.T, k fakeCgroups) {
		for _, c := range []struct {
			name                 string
			frozen               []string
			node, pod, elsewhere processCount
		}{
			{"nothing was frozen", nil, processCount{2, 0}, processCount{1, 0}, processCount{2, 0}},
			{"the node", []string{"/docker/" + someNode}, processCount{2, 2}, processCount{1, 1}, processCount{2, 0}},
			{"its own processes, but not the pod", []string{initCgroup(someNode)}, processCount{2, 1}, processCount{1, 0}, processCount{2, 0}},
			{"a pod", []string{podContainerCgroup(someNode)}, processCount{2, 1}, processCount{1, 1}, processCount{2, 0}},
			{"another node", []string{"/docker/" + otherNode}, processCount{2, 0}, processCount{1, 0}, processCount{2, 2}},
		} {
			report, other := k.report(someNode, c.frozen...), k.report(otherNode, c.frozen...)
			if report.Node != c.node || *report.Pods[someUID] != c.pod || *report.Members[someID] != c.pod || other.Node != c.elsewhere {
				t.Errorf("%s: got %+v with pod %+v, and %+v elsewhere", c.name, report.Node, report.Pods[someUID], other.Node)
			}
		}
	})
}

func TestFreezerOfSelectsTheNodeOrPodCgroup(t *testing.T) {
	onBothVersions(t, func(t *testing.T, k fakeCgroups) {
		file, on := "freezer%s/freezer.state", "FROZEN"
		if k.unified {
			file, on = "%s/cgroup.freeze", "1"
		}
		for _, c := range []struct {
			process string
			narrow  func(string) string
			group   string
		}{
			{initCgroup(someNode), containerCgroup, "/docker/" + someNode},
			{podContainerCgroup(someNode), containerCgroup, "/docker/" + someNode},
			{podContainerCgroup(someNode), podCgroup, path.Dir(podContainerCgroup(someNode))},
		} {
			file := strings.ReplaceAll(file, "%s", c.group)
			k.write(file, "")
			found, err := freezerOf(k.dir, k.processIn(c.process), c.narrow)
			if err != nil || found.setFrozen(true) != nil || k.read(file) != on {
				t.Errorf("%s: %v, %s has %q", c.process, err, file, k.read(file))
			}
		}
		if _, err := freezerOf(k.dir, k.processIn("/kubepods/pod"+someUID), containerCgroup); err == nil {
			t.Error("a group in no container was found for a node")
		}
	})
}

func TestUsageAndLimitsArePerNode(t *testing.T) {
	onBothVersions(t, func(t *testing.T, k fakeCgroups) {
		read := func(node string) loadReport {
			t.Helper()
			cgroups, err := nodeCgroups(target{Container: node}, []process{k.processIn("/docker/" + otherNode[:63] + "0"), k.processIn(initCgroup(node))})
			if err != nil {
				t.Fatal(err)
			}
			report, err := readLoad(k.dir, node, cgroups)
			if err != nil {
				t.Fatal(err)
			}
			report.FreeBytes = 0
			return report
		}
		if got, want := read(someNode), (loadReport{someNode, 7_000_000_000, 5000, 300 << 20, 0, 0}); got != want {
			t.Errorf("got %+v, want %+v", got, want)
		}
		k.setUsage(someNode, 8_000_000_000, 556<<20)
		if err := setCPULimit(k.dir, k.cgroups("/docker/"+someNode), 200); err != nil {
			t.Fatal(err)
		}
		if got, want := read(someNode), (loadReport{someNode, 8_000_000_000, 5000, 556 << 20, 200, 0}); got != want {
			t.Errorf("got %+v, want %+v", got, want)
		}
		if got := read(otherNode); got.MemoryBytes != 300<<20 || got.Millicores != 0 {
			t.Errorf("the other node has %+v", got)
		}
	})
}

// The burners of a CPU stress are still exiting when the node's limit is lifted.
func TestNodeCgroupsIgnoreAnExitingProcess(t *testing.T) {
	k := fakeCgroups{t, t.TempDir(), false}
	node := target{Container: someNode}
	exiting := process{pid: 1, cgroups: map[string]string{"freezer": "/", "cpu": "/", "cpuacct": "/", "memory": "/", "": initCgroup(someNode)}}
	cgroups, err := nodeCgroups(node, []process{exiting, k.processIn(initCgroup(someNode))})
	if err != nil || cgroups["cpu"] != "/docker/"+someNode {
		t.Errorf("got %v, %v", cgroups, err)
	}
	for _, controller := range []string{"cpu", "cpuacct", "memory"} {
		k.write(controller+initCgroup(someNode)+"/cgroup.procs", "")
	}
	if err := joinNode(k.dir, node, []process{exiting, k.processIn(initCgroup(someNode))}, 4711); err != nil {
		t.Error(err)
	}
	if found, err := freezerOf(k.dir, exiting, containerCgroup); err == nil {
		t.Errorf("would freeze by %s", found.file)
	}
}

// Rootless Docker may have no delegated controllers.
func TestAMissingControllerIsNamed(t *testing.T) {
	k := fakeCgroups{t, t.TempDir(), true}
	k.setUsage(someNode, 1, 1)
	for delegated, want := range map[string]string{"cpu io memory\n": "", "memory pids\n": "controller for cpu,", "\n": "controller for cpu and memory,"} {
		k.write("docker/"+someNode+"/cgroup.controllers", delegated)
		_, err := readLoad(k.dir, someNode, k.cgroups("/docker/"+someNode))
		if (err == nil) != (want == "") || err != nil && !strings.Contains(err.Error(), want) {
			t.Errorf("with %q: %v", delegated, err)
		}
	}
}

func TestBurnJoinsTheNodesCgroups(t *testing.T) {
	onBothVersions(t, func(t *testing.T, k fakeCgroups) {
		node := target{Container: someNode}
		counts := []string{"cpu", "cpuacct", "memory"}
		if k.unified {
			counts = []string{""}
		}
		for _, controller := range counts {
			k.write(controller+initCgroup(someNode)+"/cgroup.procs", "")
		}
		if err := joinNode(k.dir, node, []process{k.processIn(initCgroup(otherNode)), k.processIn(initCgroup(someNode))}, 4711); err != nil {
			t.Fatal(err)
		}
		for _, controller := range counts {
			if got := k.read(controller + initCgroup(someNode) + "/cgroup.procs"); got != "4711" {
				t.Errorf("%q: %q", controller, got)
			}
		}
		if got := k.read("freezer" + initCgroup(someNode) + "/cgroup.procs"); got != "" {
			t.Errorf("joined the freezer, which would defer SIGKILL: %q", got)
		}
		for _, unrelated := range [][]process{nil, {k.processIn(initCgroup(otherNode))}} {
			if err := joinNode(k.dir, node, unrelated, 4711); err == nil {
				t.Errorf("joined a node that does not run, by %v", unrelated)
			}
		}
	})
}

// If Docker runs in a container, only that container's subtree is mounted, but /proc/PID/cgroup shows full paths.
func TestCgroupPathsWithDockerInDocker(t *testing.T) {
	engine := "/docker/" + otherNode
	roots := parseMountRoots(strings.Join([]string{
		"900 880 0:30 " + engine + " /host-cgroup/freezer rw,nosuid - cgroup freezer rw,freezer",
		"901 880 0:31 " + engine + " /host-cgroup/cpu,cpuacct rw,nosuid - cgroup cpu rw,cpu,cpuacct",
		"902 880 0:32 / /host-cgroup/unified rw,nosuid - cgroup2 cgroup2 rw",
		"903 880 0:33 " + engine + " /sys/fs/cgroup/memory rw,nosuid - cgroup memory rw,memory",
		"904 880 8:1 /x /host-cgroup/else rw - ext4 /dev/sda rw",
	}, "\n"))
	cgroups := cgroupsRelativeTo(roots, strings.Join([]string{
		"7:freezer:" + engine + initCgroup(someNode),
		"6:cpu,cpuacct:" + engine + initCgroup(someNode),
		"5:memory:" + initCgroup(someNode),
		"0::" + initCgroup(someNode),
	}, "\n"))
	for _, controller := range []string{"freezer", "cpu", "cpuacct", ""} {
		if cgroups[controller] != initCgroup(someNode) {
			t.Errorf("%q: %s", controller, cgroups[controller])
		}
	}
	if memory, ok := cgroups["memory"]; ok {
		t.Errorf("memory is not mounted, but has the path %s", memory)
	}
	if node := containerCgroup(cgroups["freezer"]); node != "/docker/"+someNode {
		t.Errorf("would freeze %s", node)
	}
}

// If only cgroup v2 is mounted, it is used even though the kernel also lists v1 hierarchies.
func TestHierarchiesThatAreNotMountedAreNotUsed(t *testing.T) {
	roots := parseMountRoots("900 880 0:30 / /host-cgroup rw,nosuid - cgroup2 cgroup2 rw")
	cgroups := cgroupsRelativeTo(roots, "6:freezer:/\n5:memory:/\n0::"+initCgroup(someNode)+"\n")
	if len(cgroups) != 1 || cgroups[""] != initCgroup(someNode) {
		t.Errorf("got %v", cgroups)
	}
}
