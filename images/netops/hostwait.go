package main

import (
	"fmt"
	"path"
	"slices"
	"strings"
)

// hostLoad compares the host's CPUs with the demand for them in one interval.
type hostLoad struct {
	CPUs int `json:"cpus"`
	// Demand is the number of CPUs that would have been busy if no node had waited for the host.
	Demand float64 `json:"demand"`
	// Idle is the number of CPUs that had nothing to run.
	Idle float64 `json:"idle"`
	// Nodes is the number of CPUs that the nodes used.
	Nodes float64 `json:"nodes"`
	// Pods is the part of that which their pods used.
	Pods float64 `json:"pods"`
}

// nodeWait is how long the tasks of one node waited for a CPU, for any reason.
type nodeWait struct {
	container string
	daemons   int64
	pods      map[string]int64
	// maxWait is the longest wait that the node's own CPU limit does not explain.
	maxWait int64
	// used is the node's usage in CPUs, if the kernel counted it.
	used    float64
	counted bool
}

func (n nodeWait) longest() int64 {
	longest := n.daemons
	for _, wait := range n.pods {
		longest = max(longest, wait)
	}
	return max(0, min(longest, n.maxWait))
}

// addHostWaits reports the part of each wait that the host caused. While a task waits, the CPUs run either tasks of its own node, as they
// would on any machine, or something else. The wait is divided in the ratio of those two CPU times.
func (s *waitSampler) addHostWaits(report *waitReport, nodes []nodeWait, cpus int, utilisation float64) {
	busy := float64(cpus) * utilisation
	if cpus > 0 && !slices.ContainsFunc(nodes, func(node nodeWait) bool { return !node.counted }) {
		report.Host = &hostLoad{CPUs: cpus, Demand: busy, Idle: float64(cpus) - busy, Pods: s.usedByPods}
	}
	for _, node := range nodes {
		share := 1.0
		if report.Host != nil && node.used > 0 {
			report.Host.Nodes += node.used
			share = max(0, 1-node.used/busy)
			// Without waiting, the node would have done its work sooner. A waiting task needs at most one more CPU.
			waiting := share * float64(node.longest()) / float64(s.elapsed)
			report.Host.Demand += min(waiting, node.used*waiting/(1-waiting))
		}
		add := func(waits map[string]int64, key string, wait int64) {
			if wait := s.significant(int64(share * float64(min(wait, node.maxWait)))); wait > 0 {
				waits[key] = wait
			}
		}
		add(report.Daemons, node.container, node.daemons)
		for uid, wait := range node.pods {
			add(report.Pods, uid, wait)
		}
	}
}

// unusedLimit bounds the time that a cgroup can have lost to the host. One that used its whole CPU limit would not have run any faster
// on an idle host.
func (s *waitSampler) unusedLimit(cgroup string) int64 {
	limit, limited := cpuLimit(cgroup)
	if !limited {
		return s.elapsed
	}
	used, _ := s.usedCPUs(cgroup)
	return int64(max(0, 1-used/limit) * float64(s.elapsed))
}

// cpuLimit is in CPUs.
func cpuLimit(cgroup string) (float64, bool) {
	text, err := readSmall(path.Join(cgroup, "cpu.max"))
	if err != nil {
		text, _ = readSmall(path.Join(cgroup, quotaFile))
	}
	var quota, period int64
	if fields, _ := fmt.Sscan(text, &quota, &period); quota <= 0 {
		return 0, false
	} else if fields == 1 {
		period = numberOr(cgroup, periodFile, periodMicros)
	}
	return float64(quota) / float64(period), true
}

// usedCPUs is a cgroup's mean usage in the interval.
func (s *waitSampler) usedCPUs(cgroup string) (float64, bool) {
	// cgroup v1 counts usage in the cpuacct hierarchy, which may be mounted apart from cpu.
	file := path.Join(strings.Replace(cgroup, cgroupRoot+"/cpu/", cgroupRoot+"/cpuacct/", 1), "cpuacct.usage")
	text, _ := readSmall(file)
	nanos, counted := numberAfter(text, "")
	if !counted {
		text, _ = readSmall(path.Join(cgroup, "cpu.stat"))
		nanos, counted = numberAfter(text, "usage_usec ")
		nanos *= 1000
	}
	return float64(s.growth(file, nanos)) / float64(s.elapsed), counted
}
