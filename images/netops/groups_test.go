package main

import (
	"os"
	"path"
	"strconv"
	"strings"
	"testing"
)

const otherNode = "abcdefabcdefabcdefabcdefabcdefabcdefabcdefabcdefabcdefabcdefabcd"

// kernel makes up the control groups of two nodes, each with processes of its own and a pod, as one version has them.
type kernel struct {
	t       *testing.T
	folder  string
	unified bool
}

func onBothVersions(t *testing.T, test func(t *testing.T, k kernel)) {
	for name, unified := range map[string]bool{"version 1": false, "version 2": true} {
		t.Run(name, func(t *testing.T) {
			k := kernel{t, t.TempDir(), unified}
			for _, node := range []string{someNode, otherNode} {
				k.use(node, 7_000_000_000, 300<<20)
				for _, group := range []string{"/docker/" + node, own(node), podIn(node)} {
					k.freeze(group, false)
				}
			}
			test(t, k)
		})
	}
}

func own(node string) string { return "/docker/" + node + "/init" }

func podIn(node string) string { return "/docker/" + node + "/kubepods/pod" + someUID + "/" + someID }

func (k kernel) write(file, text string) {
	k.t.Helper()
	file = path.Join(k.folder, file)
	if err := os.MkdirAll(path.Dir(file), 0o755); err != nil {
		k.t.Fatal(err)
	}
	if err := os.WriteFile(file, []byte(text), 0o644); err != nil {
		k.t.Fatal(err)
	}
}

func (k kernel) read(file string) string {
	text, _ := os.ReadFile(path.Join(k.folder, file))
	return string(text)
}

func (k kernel) groups(group string) map[string]string {
	if k.unified {
		return map[string]string{"": group}
	}
	return map[string]string{"freezer": group, "cpu": group, "cpuacct": group, "memory": group, "": group}
}

func (k kernel) in(group string) process { return process{pid: 1, groups: k.groups(group)} }

// use is what the kernel counts of a node.
func (k kernel) use(node string, nanos, bytes int) {
	group := "docker/" + node
	if k.unified {
		k.write(group+"/cpu.stat", "usage_usec "+strconv.Itoa(nanos/1000)+"\nthrottled_usec 5\n")
		k.write(group+"/memory.stat", "anon "+strconv.Itoa(bytes)+"\nfile 12\n")
		k.write(group+"/cpu.max", "max 100000\n")
		return
	}
	k.write("cpuacct/"+group+"/cpuacct.usage", strconv.Itoa(nanos)+"\n")
	k.write("cpu/"+group+"/cpu.stat", "nr_periods 1\nthrottled_time 5000\n")
	k.write("memory/"+group+"/memory.stat", "rss 1\ntotal_rss "+strconv.Itoa(bytes)+"\n")
	k.write("cpu/"+group+"/cpu.cfs_quota_us", "-1")
}

// freeze does what the kernel does when a group, or one further up, is frozen.
func (k kernel) freeze(group string, frozen bool) {
	if k.unified {
		k.write(group+"/cgroup.events", "populated 1\nfrozen "+map[bool]string{true: "1", false: "0"}[frozen]+"\n")
		return
	}
	k.write("freezer"+group+"/freezer.state", map[bool]string{true: "FROZEN\n", false: "THAWED\n"}[frozen])
}

// sleeper looks the same each time; frozen by the older kind it shows that.
func (k kernel) sleeper(frozen bool) stillness {
	if frozen && !k.unified {
		return stillness{"D", "futex_do_wait", "1"}
	}
	return stillness{"S", "futex_do_wait", "1"}
}

// report is what `processes` tells of a node, one process of its own and one in its pod, some of whose groups are frozen.
func (k kernel) report(node string, frozen ...string) processReport {
	report := newReport(node)
	for _, group := range []string{own(node), podIn(node)} {
		is := false
		for _, one := range frozen {
			is = is || strings.HasPrefix(group, one)
		}
		k.freeze(group, is)
		look := k.sleeper(is)
		report.add(k.in(group), "sleep", look.held(look) || inFrozenGroup(k.folder, k.in(group)))
	}
	return report
}

func TestANodeIsSeenFrozenOnlyWhenAllOfItIs(t *testing.T) {
	onBothVersions(t, func(t *testing.T, k kernel) {
		for _, c := range []struct {
			name                 string
			frozen               []string
			node, pod, elsewhere tally
		}{
			{"nothing was frozen", nil, tally{2, 0}, tally{1, 0}, tally{2, 0}},
			{"the node", []string{"/docker/" + someNode}, tally{2, 2}, tally{1, 1}, tally{2, 0}},
			{"its own processes, and the pod goes on", []string{own(someNode)}, tally{2, 1}, tally{1, 0}, tally{2, 0}},
			{"a pod", []string{podIn(someNode)}, tally{2, 1}, tally{1, 1}, tally{2, 0}},
			{"another node", []string{"/docker/" + otherNode}, tally{2, 0}, tally{1, 0}, tally{2, 2}},
		} {
			report, other := k.report(someNode, c.frozen...), k.report(otherNode, c.frozen...)
			if report.Node != c.node || *report.Pods[someUID] != c.pod || *report.Members[someID] != c.pod || other.Node != c.elsewhere {
				t.Errorf("%s: got %+v with pod %+v, and %+v elsewhere", c.name, report.Node, report.Pods[someUID], other.Node)
			}
		}
	})
}

func TestTheGroupThatIsFrozenIsTheWholeNodesOrThePods(t *testing.T) {
	onBothVersions(t, func(t *testing.T, k kernel) {
		file, on := "freezer%s/freezer.state", "FROZEN"
		if k.unified {
			file, on = "%s/cgroup.freeze", "1"
		}
		for _, c := range []struct {
			process string
			narrow  func(string) string
			group   string
		}{
			{own(someNode), containerGroup, "/docker/" + someNode},
			{podIn(someNode), containerGroup, "/docker/" + someNode},
			{podIn(someNode), podGroup, path.Dir(podIn(someNode))},
		} {
			file := strings.ReplaceAll(file, "%s", c.group)
			k.write(file, "")
			found, err := freezerOf(k.folder, k.in(c.process), c.narrow)
			if err != nil || found.ask(true) != nil || k.read(file) != on {
				t.Errorf("%s: %v, %s has %q", c.process, err, file, k.read(file))
			}
		}
		if _, err := freezerOf(k.folder, k.in("/kubepods/pod"+someUID), containerGroup); err == nil {
			t.Error("a group in no container was found for a node")
		}
	})
}

func TestWhatANodeUsesIsCountedForThatNode(t *testing.T) {
	onBothVersions(t, func(t *testing.T, k kernel) {
		look := func(node string) loadReport {
			t.Helper()
			groups, err := nodeGroups(place{Container: node}, []process{k.in("/docker/" + otherNode[:63] + "0"), k.in(own(node))})
			if err != nil {
				t.Fatal(err)
			}
			report, err := lookAtLoad(k.folder, node, groups)
			if err != nil {
				t.Fatal(err)
			}
			report.FreeBytes = 0
			return report
		}
		if got, want := look(someNode), (loadReport{someNode, 7_000_000_000, 5000, 300 << 20, 0, 0}); got != want {
			t.Errorf("got %+v, want %+v", got, want)
		}
		k.use(someNode, 8_000_000_000, 556<<20)
		if err := limit(k.folder, k.groups("/docker/"+someNode), 200); err != nil {
			t.Fatal(err)
		}
		if got, want := look(someNode), (loadReport{someNode, 8_000_000_000, 5000, 556 << 20, 200, 0}); got != want {
			t.Errorf("got %+v, want %+v", got, want)
		}
		if got := look(otherNode); got.MemoryBytes != 300<<20 || got.Millicores != 0 {
			t.Errorf("the other node has %+v", got)
		}
	})
}

// The burners of a CPU stress are still exiting when the node's limit is lifted.
func TestAnExitingProcessDoesNotStandForItsNode(t *testing.T) {
	k := kernel{t, t.TempDir(), false}
	node := place{Container: someNode}
	exiting := process{pid: 1, groups: map[string]string{"freezer": "/", "cpu": "/", "cpuacct": "/", "memory": "/", "": own(someNode)}}
	groups, err := nodeGroups(node, []process{exiting, k.in(own(someNode))})
	if err != nil || groups["cpu"] != "/docker/"+someNode {
		t.Errorf("got %v, %v", groups, err)
	}
	for _, controller := range []string{"cpu", "cpuacct", "memory"} {
		k.write(controller+own(someNode)+"/cgroup.procs", "")
	}
	if err := join(k.folder, node, []process{exiting, k.in(own(someNode))}, 4711); err != nil {
		t.Error(err)
	}
	if found, err := freezerOf(k.folder, exiting, containerGroup); err == nil {
		t.Errorf("would freeze by %s", found.file)
	}
}

// A rootless engine may have been given no controllers.
func TestAMissingControllerIsNamed(t *testing.T) {
	k := kernel{t, t.TempDir(), true}
	k.use(someNode, 1, 1)
	for passedOn, want := range map[string]string{"cpu io memory\n": "", "memory pids\n": "controller for cpu,", "\n": "controller for cpu and memory,"} {
		k.write("docker/"+someNode+"/cgroup.controllers", passedOn)
		_, err := lookAtLoad(k.folder, someNode, k.groups("/docker/"+someNode))
		if (err == nil) != (want == "") || err != nil && !strings.Contains(err.Error(), want) {
			t.Errorf("with %q: %v", passedOn, err)
		}
	}
}

func TestABurnerJoinsTheNodesOwnProcesses(t *testing.T) {
	onBothVersions(t, func(t *testing.T, k kernel) {
		node := place{Container: someNode}
		counts := []string{"cpu", "cpuacct", "memory"}
		if k.unified {
			counts = []string{""}
		}
		for _, controller := range counts {
			k.write(controller+own(someNode)+"/cgroup.procs", "")
		}
		if err := join(k.folder, node, []process{k.in(own(otherNode)), k.in(own(someNode))}, 4711); err != nil {
			t.Fatal(err)
		}
		for _, controller := range counts {
			if got := k.read(controller + own(someNode) + "/cgroup.procs"); got != "4711" {
				t.Errorf("%q: %q", controller, got)
			}
		}
		if got := k.read("freezer" + own(someNode) + "/cgroup.procs"); got != "" {
			t.Errorf("joined the freezer, and could not be ended: %q", got)
		}
		for _, strangers := range [][]process{nil, {k.in(own(otherNode))}} {
			if err := join(k.folder, node, strangers, 4711); err == nil {
				t.Errorf("joined a node that does not run, by %v", strangers)
			}
		}
	})
}

// An engine in a container: its own group is mounted where the machine's would be, and the kernel names the whole way.
func TestNodesOfAnEngineInAContainer(t *testing.T) {
	engine := "/docker/" + otherNode
	tops := parseTopGroups(strings.Join([]string{
		"900 880 0:30 " + engine + " /host-cgroup/freezer rw,nosuid - cgroup freezer rw,freezer",
		"901 880 0:31 " + engine + " /host-cgroup/cpu,cpuacct rw,nosuid - cgroup cpu rw,cpu,cpuacct",
		"902 880 0:32 / /host-cgroup/unified rw,nosuid - cgroup2 cgroup2 rw",
		"903 880 0:33 " + engine + " /sys/fs/cgroup/memory rw,nosuid - cgroup memory rw,memory",
		"904 880 8:1 /x /host-cgroup/else rw - ext4 /dev/sda rw",
	}, "\n"))
	groups := groupsUnder(tops, strings.Join([]string{
		"7:freezer:" + engine + own(someNode),
		"6:cpu,cpuacct:" + engine + own(someNode),
		"5:memory:" + own(someNode),
		"0::" + own(someNode),
	}, "\n"))
	for _, controller := range []string{"freezer", "cpu", "cpuacct", ""} {
		if groups[controller] != own(someNode) {
			t.Errorf("%q: %s", controller, groups[controller])
		}
	}
	if memory, there := groups["memory"]; there {
		t.Errorf("memory is mounted nowhere, and %s would be looked for", memory)
	}
	if node := containerGroup(groups["freezer"]); node != "/docker/"+someNode {
		t.Errorf("would freeze %s", node)
	}
}

// Version 2 is what a node is frozen by where it alone is mounted, even if the kernel names groups of version 1 as well.
func TestHierarchiesThatAreNotMountedAreNotUsed(t *testing.T) {
	tops := parseTopGroups("900 880 0:30 / /host-cgroup rw,nosuid - cgroup2 cgroup2 rw")
	groups := groupsUnder(tops, "6:freezer:/\n5:memory:/\n0::"+own(someNode)+"\n")
	if len(groups) != 1 || groups[""] != own(someNode) {
		t.Errorf("got %v", groups)
	}
}
