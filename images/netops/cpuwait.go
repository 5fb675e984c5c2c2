package main

import (
	"context"
	"encoding/json"
	"flag"
	"io"
	"os"
	"path"
	"strconv"
	"strings"
	"time"
)

const (
	// Shorter waits, as a share of the interval, occur on an idle machine too.
	negligibleWait = 0.02
	// With a smaller share of idle time, processes wait for a CPU.
	spareCPU = 0.05
	// Finding a node's control group reads every process, so a node that is off is looked for only in every so many samples.
	samplesPerSearch = 10
)

// waitReport says how long tasks were runnable and not running in one interval
// of this machine's monotonic clock. No value exceeds the interval's length.
type waitReport struct {
	BeganNanos int64 `json:"began_nanos"`
	EndedNanos int64 `json:"ended_nanos"`
	// StolenNanos is the steal time, averaged over all CPUs.
	StolenNanos int64 `json:"stolen_nanos"`
	// Saturated is whether the machine had no idle CPU time.
	Saturated bool `json:"saturated"`
	// Pods is keyed by uid.
	Pods map[string]int64 `json:"pods"`
	// Daemons are the tasks of a node outside its pods, keyed by the node's container.
	Daemons map[string]int64 `json:"daemons"`
	// Host is present if the waits include only the part that the host caused.
	Host *hostLoad `json:"host,omitempty"`
}

// runCPUWait prints one report per interval until it is stopped. Meanwhile it keeps the nodes at their CPU weights.
func runCPUWait(ctx context.Context, arguments []string, out io.Writer) error {
	containers := list[string]{parse: parseContainer}
	options := flag.NewFlagSet("cpuwait", flag.ContinueOnError)
	options.Var(&containers, "container", "full id of a node's container")
	weights := list[int]{parse: parseWeight}
	options.Var(&weights, "weight", "that node's CPU weight, as in cgroup v2")
	interval := options.Duration("interval", time.Second, "time between two reports")
	if err := parseOptions(options, arguments); err != nil {
		return err
	}
	if len(containers.values) == 0 || *interval <= 0 {
		return usageError{"cpuwait: name at least one --container, and an --interval above zero"}
	}
	if len(weights.values) != len(containers.values) {
		return usageError{"cpuwait: specify one --weight for each --container"}
	}
	keepers := make([]weightKeeper, len(weights.values))
	sampler := newWaitSampler("/proc")
	defer sampler.threads.close()
	ticks := time.NewTicker(*interval)
	defer ticks.Stop()
	lines := json.NewEncoder(out)
	for round := 0; ; round++ {
		if round%samplesPerSearch == 0 && len(sampler.nodes) < len(containers.values) {
			if err := findCPUGroups(containers.values, sampler.nodes); err != nil {
				return err
			}
		}
		if report := sampler.sample(monotonic()); round > 0 {
			if err := lines.Encode(report); err != nil {
				return err
			}
		}
		for i, container := range containers.values {
			if group := sampler.nodes[container]; group != "" {
				keepers[i].keep(group, weights.values[i], time.Duration(sampler.at))
			}
		}
		select {
		case <-ctx.Done():
			return nil
		case <-ticks.C:
		}
	}
}

// findCPUGroups adds the folder of each running container's control group. It stays the same when the container restarts.
func findCPUGroups(containers []string, found map[string]string) error {
	return eachProcess(func(_ int, text string) bool {
		for _, container := range containers {
			if found[container] == "" && strings.Contains(text, container) {
				if folder := cpuGroupOf(container, parseGroups(text)); folder != "" {
					found[container] = folder
				}
			}
		}
		return len(found) < len(containers)
	})
}

// cpuGroupOf cuts the group of any process of a container down to the container's own.
func cpuGroupOf(container string, groups map[string]string) string {
	hierarchy, group := "", groups[""]
	if cpu, there := groups["cpu"]; there {
		hierarchy, group = "cpu", cpu
	}
	above, below, inside := strings.Cut(group, container)
	if !inside {
		return ""
	}
	suffix, _, _ := strings.Cut(below, "/")
	return path.Join(hostGroups, hierarchy, above+container+suffix)
}

// waitSampler turns the kernel's counters into waits per interval.
type waitSampler struct {
	proc    string
	nodes   map[string]string // the folder of each container's control group
	threads *threadDelays
	// The cumulative counters of this sample and of the one before, by file.
	counters, before map[string]int64
	at, elapsed      int64
	ticks            cpuTicks
}

func newWaitSampler(proc string) *waitSampler {
	return &waitSampler{proc: proc, nodes: map[string]string{}, threads: newThreadDelays(proc)}
}

// sample reports on the time since the last call. The first call only reads the counters, and its report means nothing.
func (s *waitSampler) sample(now int64) waitReport {
	report := waitReport{BeganNanos: s.at, EndedNanos: now, Pods: map[string]int64{}, Daemons: map[string]int64{}}
	s.at, s.elapsed = now, now-s.at
	s.before, s.counters = s.counters, make(map[string]int64, len(s.counters))
	ticks := readCPUTicks(s.proc)
	shares := ticks.since(s.ticks)
	s.ticks = ticks
	report.StolenNanos = s.significant(int64(float64(s.elapsed) * shares.Stolen))
	report.Saturated = shares.Idle < spareCPU
	var nodes []nodeWait
	for container, folder := range s.nodes {
		if _, err := os.Stat(folder); err != nil {
			continue // the node is off
		}
		node := nodeWait{container: container, pods: map[string]int64{}}
		node.daemons = s.waitOutsidePods(folder, 0, node.pods)
		node.used, node.counted = s.usedCPUs(folder)
		node.most = s.unusedLimit(folder)
		nodes = append(nodes, node)
	}
	s.addHostWaits(&report, nodes, ticks.cpus, 1-shares.Idle)
	s.threads.forgetUnseen()
	return report
}

func (s *waitSampler) significant(wait int64) int64 {
	if float64(wait) < negligibleWait*float64(s.elapsed) {
		return 0
	}
	return min(wait, s.elapsed)
}

// waitOutsidePods returns the wait of the tasks in and below a group that belong to no pod, and adds the pods' waits to the map.
// The kernel counts time under a CPU limit as waiting too. That would happen on any machine, so it is subtracted.
func (s *waitSampler) waitOutsidePods(group string, throttled int64, pods map[string]int64) int64 {
	throttled += s.throttled(group)
	wait := s.longestThreadWait(group) - throttled
	for _, child := range subgroups(group) {
		found := podUID.FindStringSubmatch(path.Base(child))
		if found == nil {
			wait = max(wait, s.waitOutsidePods(child, throttled, pods))
		} else if podWait := s.significant(s.podWait(child) - throttled); podWait > 0 {
			pods[strings.ReplaceAll(found[1], "_", "-")] = podWait
		}
	}
	return wait
}

// podWait prefers cpu.pressure, which is wall-clock time and includes tasks that ended during the interval.
func (s *waitSampler) podWait(pod string) int64 {
	wait, hasPressure := s.pressure(pod)
	throttled, most := s.throttled(pod), s.unusedLimit(pod)
	for _, container := range subgroups(pod) {
		throttled += s.throttled(container)
		most = min(most, s.unusedLimit(container))
		if !hasPressure {
			wait = max(wait, s.longestThreadWait(container))
		}
	}
	return min(wait-throttled, most)
}

// longestThreadWait is a lower bound of the time in which some task of the group waited. A sum would count threads that wait at
// the same time several times.
func (s *waitSampler) longestThreadWait(group string) int64 {
	tids, err := readSmall(path.Join(group, "tasks"))
	if err != nil {
		tids, _ = readSmall(path.Join(group, "cgroup.threads"))
	}
	var longest int64
	for _, tid := range strings.Fields(tids) {
		longest = max(longest, s.threads.growth(tid, s.elapsed))
	}
	return longest
}

func (s *waitSampler) pressure(group string) (int64, bool) {
	file := path.Join(group, "cpu.pressure")
	text, _ := readSmall(file)
	micros, there := numberAfter(text, "total=") // the first line is "some"
	if !there {
		return 0, false
	}
	return s.growth(file, micros*1000), true
}

func (s *waitSampler) throttled(group string) int64 {
	file := path.Join(group, "cpu.stat")
	text, _ := readSmall(file)
	if micros, there := numberAfter(text, "throttled_usec "); there {
		return s.growth(file, micros*1000)
	}
	nanos, _ := numberAfter(text, "throttled_time ")
	return s.growth(file, nanos)
}

// growth counts from zero for a group that was created, or created again, during the interval.
func (s *waitSampler) growth(file string, total int64) int64 {
	s.counters[file] = total
	if total < s.before[file] {
		return total
	}
	return total - s.before[file]
}

func numberAfter(text, key string) (int64, bool) {
	_, rest, _ := strings.Cut(text, key)
	digits, _, _ := strings.Cut(rest, "\n")
	number, err := strconv.ParseInt(digits, 10, 64)
	return number, err == nil
}

// subgroups is empty for a group that was removed meanwhile.
func subgroups(group string) []string {
	entries, _ := os.ReadDir(group)
	var folders []string
	for _, entry := range entries {
		if entry.IsDir() {
			folders = append(folders, path.Join(group, entry.Name()))
		}
	}
	return folders
}
