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
	// Finding a node's cgroup scans every process, so the search for a stopped node runs only once in this many
	// samples.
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
	// Throttled is how long its own CPU limits held each pod back.
	Throttled map[string]int64 `json:"throttled,omitempty"`
	// Daemons are the tasks of a node outside its pods, keyed by the node's container.
	Daemons map[string]int64 `json:"daemons"`
	// Host is present if the waits include only the part that the host caused.
	Host *hostLoad `json:"host,omitempty"`
}

// runCPUWait prints one report per interval until it is stopped. Meanwhile it keeps the nodes at their CPU weights.
func runCPUWait(ctx context.Context, args []string, out io.Writer) error {
	containers := listFlag[string]{parse: parseContainer}
	flags := flag.NewFlagSet("cpuwait", flag.ContinueOnError)
	flags.Var(&containers, "container", "full id of a node's container")
	weights := listFlag[int]{parse: parseWeight}
	flags.Var(&weights, "weight", "that node's CPU weight, as in cgroup v2")
	interval := flags.Duration("interval", time.Second, "time between two reports")
	if err := parseFlags(flags, args); err != nil {
		return err
	}
	if len(containers.values) == 0 || *interval <= 0 {
		return usageError{"cpuwait: specify at least one --container, and an --interval above zero"}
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
			if err := findCPUCgroups(containers.values, sampler.nodes); err != nil {
				return err
			}
		}
		if report := sampler.sample(monotonic()); round > 0 {
			if err := lines.Encode(report); err != nil {
				return err
			}
		}
		for i, container := range containers.values {
			if cgroup := sampler.nodes[container]; cgroup != "" {
				keepers[i].keep(cgroup, weights.values[i], time.Duration(sampler.at))
			}
		}
		select {
		case <-ctx.Done():
			return nil
		case <-ticks.C:
		}
	}
}

// findCPUCgroups adds the cgroup directory of each running container. The directory stays the same when the container
// restarts.
func findCPUCgroups(containers []string, found map[string]string) error {
	return eachProcess(func(_ int, text string) bool {
		for _, container := range containers {
			if found[container] == "" && strings.Contains(text, container) {
				if dir := cpuCgroupOf(container, parseCgroups(text)); dir != "" {
					found[container] = dir
				}
			}
		}
		return len(found) < len(containers)
	})
}

// cpuCgroupOf derives a container's cgroup directory from the cgroups of any of its processes.
func cpuCgroupOf(container string, cgroups map[string]string) string {
	hierarchy, cgroup := "", cgroups[""]
	if cpu, ok := cgroups["cpu"]; ok {
		hierarchy, cgroup = "cpu", cpu
	}
	above, below, inside := strings.Cut(cgroup, container)
	if !inside {
		return ""
	}
	suffix, _, _ := strings.Cut(below, "/")
	return path.Join(cgroupRoot, hierarchy, above+container+suffix)
}

// waitSampler turns the kernel's counters into waits per interval.
type waitSampler struct {
	proc    string
	nodes   map[string]string // the directory of each container's cgroup
	threads *threadDelays
	// The cumulative counters of this sample and of the one before, by file.
	counters, before map[string]int64
	at, elapsed      int64
	ticks            cpuTicks
	throttledPods    map[string]int64
	// usedByPods is in CPUs.
	usedByPods float64
}

func newWaitSampler(proc string) *waitSampler {
	return &waitSampler{proc: proc, nodes: map[string]string{}, threads: newThreadDelays(proc)}
}

// sample reports on the time since the last call. The first call only reads the counters, and its report means nothing.
func (s *waitSampler) sample(now int64) waitReport {
	report := waitReport{BeganNanos: s.at, EndedNanos: now, Pods: map[string]int64{}, Daemons: map[string]int64{}}
	s.at, s.elapsed, s.throttledPods, s.usedByPods = now, now-s.at, nil, 0
	s.before, s.counters = s.counters, make(map[string]int64, len(s.counters))
	ticks := readCPUTicks(s.proc)
	shares := ticks.since(s.ticks)
	s.ticks = ticks
	report.StolenNanos = s.significant(int64(float64(s.elapsed) * shares.Stolen))
	report.Saturated = shares.Idle < spareCPU
	var nodes []nodeWait
	for container, dir := range s.nodes {
		if _, err := os.Stat(dir); err != nil {
			continue // the node is off
		}
		node := nodeWait{container: container, pods: map[string]int64{}}
		node.daemons = s.waitOutsidePods(dir, 0, node.pods)
		node.used, node.counted = s.usedCPUs(dir)
		node.maxWait = s.unusedLimit(dir)
		nodes = append(nodes, node)
	}
	s.addHostWaits(&report, nodes, ticks.cpus, 1-shares.Idle)
	s.threads.forgetUnseen()
	report.Throttled = s.throttledPods
	return report
}

func (s *waitSampler) significant(wait int64) int64 {
	if float64(wait) < negligibleWait*float64(s.elapsed) {
		return 0
	}
	return min(wait, s.elapsed)
}

// waitOutsidePods returns the wait of the tasks in and below a cgroup that belong to no pod, and adds the pods' waits to the map.
// The kernel counts time under a CPU limit as waiting too. That would happen on any machine, so it is subtracted.
func (s *waitSampler) waitOutsidePods(cgroup string, throttled int64, pods map[string]int64) int64 {
	throttled += s.throttled(cgroup)
	wait := s.longestThreadWait(cgroup) - throttled
	for _, child := range childCgroups(cgroup) {
		found := podUID.FindStringSubmatch(path.Base(child))
		if found == nil {
			wait = max(wait, s.waitOutsidePods(child, throttled, pods))
			continue
		}
		uid := strings.ReplaceAll(found[1], "_", "-")
		used, _ := s.usedCPUs(child)
		s.usedByPods += used
		podWait, limited := s.podWait(child)
		if podWait = s.significant(podWait - throttled); podWait > 0 {
			pods[uid] = podWait
		}
		if limited = s.significant(limited); limited > 0 {
			if s.throttledPods == nil {
				s.throttledPods = map[string]int64{}
			}
			s.throttledPods[uid] = limited
		}
	}
	return wait
}

// podWait prefers cpu.pressure, which is wall-clock time and includes tasks that ended during the interval.
func (s *waitSampler) podWait(pod string) (wait, throttled int64) {
	wait, hasPressure := s.pressure(pod)
	throttled, maximum := s.throttled(pod), s.unusedLimit(pod)
	for _, container := range childCgroups(pod) {
		throttled += s.throttled(container)
		maximum = min(maximum, s.unusedLimit(container))
		if !hasPressure {
			wait = max(wait, s.longestThreadWait(container))
		}
	}
	return min(wait-throttled, maximum), throttled
}

// longestThreadWait is a lower bound of the time in which some task of the cgroup waited. A sum would count threads that wait at
// the same time several times.
func (s *waitSampler) longestThreadWait(cgroup string) int64 {
	tids, err := readSmall(path.Join(cgroup, "tasks"))
	if err != nil {
		tids, _ = readSmall(path.Join(cgroup, "cgroup.threads"))
	}
	var longest int64
	for tid := range strings.FieldsSeq(tids) {
		longest = max(longest, s.threads.growth(tid, s.elapsed))
	}
	return longest
}

func (s *waitSampler) pressure(cgroup string) (int64, bool) {
	file := path.Join(cgroup, "cpu.pressure")
	text, _ := readSmall(file)
	micros, ok := numberAfter(text, "total=") // the first line is "some"
	if !ok {
		return 0, false
	}
	return s.growth(file, micros*1000), true
}

func (s *waitSampler) throttled(cgroup string) int64 {
	file := path.Join(cgroup, "cpu.stat")
	text, _ := readSmall(file)
	if micros, ok := numberAfter(text, "throttled_usec "); ok {
		return s.growth(file, micros*1000)
	}
	nanos, _ := numberAfter(text, "throttled_time ")
	return s.growth(file, nanos)
}

// growth counts from zero for a cgroup that was created, or created again, during the interval.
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

// childCgroups is empty for a cgroup that was removed meanwhile.
func childCgroups(cgroup string) []string {
	entries, _ := os.ReadDir(cgroup)
	var dirs []string
	for _, entry := range entries {
		if entry.IsDir() {
			dirs = append(dirs, path.Join(cgroup, entry.Name()))
		}
	}
	return dirs
}
