package main

import (
	"context"
	"encoding/json"
	"errors"
	"flag"
	"fmt"
	"io"
	"os"
	"os/exec"
	"path"
	"runtime"
	"slices"
	"strconv"
	"strings"
	"syscall"
	"time"

	"golang.org/x/sys/unix"
)

const (
	// The runtime cannot remove a dead container's cgroup while a worker is in it.
	containerPoll = 20 * time.Millisecond
	dutyCycle     = 100 * time.Millisecond
	// The time in which the runtime notices an OOM event, so that it reports OOMKilled.
	oomNotice = 200 * time.Millisecond
)

// stress is the load in one container of a pod.
type stress struct {
	pod                         target
	containerID                 string
	threads, percent, mebibytes int
}

// runStress loads a container from inside its cgroups, so that its limits apply. A holder process stays outside them
// and supervises the worker. `end` kills both, and the worker also dies with its holder.
func runStress(ctx context.Context, args []string, out io.Writer) error {
	if len(args) == 0 || !slices.Contains([]string{"hold", "work", "look"}, args[0]) {
		return usageError{"stress: specify hold, work or look"}
	}
	if args[0] == "look" {
		return reportStress(args[1:], out)
	}
	var s stress
	var tag string
	flags := flag.NewFlagSet("stress", flag.ContinueOnError)
	s.pod.containerFlag(flags)
	flags.StringVar(&tag, "tag", "", "the fault's tag")
	flags.StringVar(&s.pod.Pod, "pod", "", "uid of the pod")
	flags.StringVar(&s.containerID, "member", "", "the runtime's id of the pod's container")
	flags.IntVar(&s.threads, "threads", 0, "number of busy threads")
	flags.IntVar(&s.percent, "percent", 100, "how much of its time each thread is busy")
	flags.IntVar(&s.mebibytes, "mebibytes", 0, "memory to allocate")
	if err := parseFlags(flags, args[1:]); err != nil {
		return err
	}
	if s.pod.Container == "" || s.pod.Pod == "" || s.containerID == "" || !tagFormat.MatchString(tag) {
		return usageError{"stress: specify --tag, --container, --pod and --member"}
	}
	if s.threads < 0 || s.threads > 64 || s.percent < 1 || s.percent > 100 || s.mebibytes < 0 || s.mebibytes > 64<<10 || s.threads+s.mebibytes == 0 {
		return usageError{fmt.Sprintf("stress: %d threads at %d %% and %d MiB are out of range", s.threads, s.percent, s.mebibytes)}
	}
	ctx, stop := context.WithTimeout(ctx, maxStressDuration)
	defer stop()
	running, err := s.processes()
	if err != nil {
		return err
	}
	if args[0] == "work" {
		return s.work(ctx, running[0])
	}
	return s.hold(ctx, running, args[1:])
}

// processes lists the container's processes without the workers. It fails if there is none.
func (s stress) processes() ([]process, error) {
	running, err := selection{containerID: s.containerID}.processes(s.pod)
	running = slices.DeleteFunc(running, process.isNetops)
	if err == nil && len(running) == 0 {
		err = fmt.Errorf("%s: the container %s does not run", s.pod, s.containerID)
	}
	return running, err
}

func (s stress) hold(ctx context.Context, running []process, flags []string) error {
	// The worker dies with the thread that started it.
	runtime.LockOSThread()
	cgroups := running[0].cgroups
	killsBefore := oomKills(cgroupRoot, cgroups)
	worker := exec.Command("/proc/self/exe", append([]string{"stress", "work"}, flags...)...)
	worker.Args[0] = os.Args[0]
	worker.SysProcAttr = &syscall.SysProcAttr{Pdeathsig: syscall.SIGKILL}
	if err := worker.Start(); err != nil {
		return err
	}
	ended := make(chan error, 1)
	go func() { ended <- worker.Wait() }()
	for {
		select {
		case <-ctx.Done():
			return nil
		case failure := <-ended:
			if oomKills(cgroupRoot, cgroups) <= killsBefore {
				return failure
			}
			// The worker stands for the container's own memory. With cgroup v2 the kernel kills the whole container, with v1 one process.
			time.Sleep(oomNotice)
			_, err := killPod(s.pod, selection{containerID: s.containerID})
			return err
		case <-time.After(containerPoll):
		}
		if !slices.ContainsFunc(running, func(p process) bool { return isAlive(p.pid) }) {
			return nil
		}
	}
}

func (s stress) work(ctx context.Context, sibling process) error {
	// If a pod's own process were the OOM killer's choice, its parent might replace it, and the container would survive.
	if err := os.WriteFile("/proc/self/oom_score_adj", []byte("1000"), 0); err != nil {
		return err
	}
	if err := joinCgroups(cgroupRoot, sibling.cgroups, os.Getpid()); err != nil {
		return err
	}
	if s.mebibytes > 0 {
		memory, err := unix.Mmap(-1, 0, s.mebibytes<<20, unix.PROT_READ|unix.PROT_WRITE, unix.MAP_PRIVATE|unix.MAP_ANONYMOUS)
		if err != nil {
			return err
		}
		for at := 0; at < len(memory); at += os.Getpagesize() {
			memory[at] = 1 // the kernel allocates a page on its first write
		}
	}
	runtime.GOMAXPROCS(s.threads + 1)
	busy := dutyCycle * time.Duration(s.percent) / 100
	for range s.threads {
		go func() {
			for {
				for start := time.Now(); time.Since(start) < busy; {
				}
				time.Sleep(dutyCycle - busy)
			}
		}()
	}
	<-ctx.Done()
	return nil
}

// oomKills counts the processes that the OOM killer has ended in a cgroup; 0 if that is gone.
func oomKills(dir string, cgroups map[string]string) uint64 {
	file := path.Join(dir, cgroups[""], "memory.events")
	if cgroup, v1 := cgroups["memory"]; v1 {
		file = path.Join(dir, "memory", cgroup, "memory.oom_control")
	}
	kills, _ := numberIn(file, "oom_kill")
	return kills
}

// containerLoad is the cgroup accounting of one container in a pod. A limit of 0 means unlimited.
type containerLoad struct {
	Member         string `json:"member"`
	Millicores     uint64 `json:"millicores"`
	LimitBytes     uint64 `json:"limit_bytes"`
	ThrottledNanos uint64 `json:"throttled_nanos"`
	// The usage of the stress workers in the container's cgroups.
	StressNanos uint64 `json:"stress_nanos"`
	StressBytes uint64 `json:"stress_bytes"`
}

type stressReport struct {
	Containers []containerLoad `json:"containers"`
	// OOMKills counts those of the whole host, because a container's own counter is removed with it.
	OOMKills  uint64 `json:"oom_kills"`
	FreeBytes uint64 `json:"free_bytes"`
}

func reportStress(args []string, out io.Writer) error {
	containers, err := parseContainers("stress", args, nil)
	if err != nil {
		return err
	}
	nodes, err := processesOf(containers)
	if err != nil {
		return err
	}
	byMember := map[string][]process{}
	for _, p := range slices.Concat(nodes...) {
		if member := p.podContainerID(); member != "" && !p.isExiting() {
			byMember[member] = append(byMember[member], p)
		}
	}
	report := stressReport{Containers: []containerLoad{}}
	for member, processes := range byMember {
		own := slices.IndexFunc(processes, func(p process) bool { return !p.isNetops() })
		if own < 0 {
			continue
		}
		load := limitsOf(cgroupRoot, processes[own].cgroups)
		load.Member = member
		for _, p := range processes {
			if p.isNetops() {
				kibibytes, _ := numberIn(fmt.Sprintf("/proc/%d/status", p.pid), "RssAnon:")
				swapped, _ := numberIn(fmt.Sprintf("/proc/%d/status", p.pid), "VmSwap:")
				load.StressBytes += (kibibytes + swapped) << 10
				load.StressNanos += cpuNanosOf(p.pid)
			}
		}
		report.Containers = append(report.Containers, load)
	}
	kills, killsErr := numberIn("/proc/vmstat", "oom_kill")
	free, freeErr := numberIn("/proc/meminfo", "MemAvailable:")
	if err := errors.Join(killsErr, freeErr); err != nil {
		return err
	}
	report.OOMKills, report.FreeBytes = kills, free<<10
	return json.NewEncoder(out).Encode(report)
}

// limitsOf reads 0 for what is unlimited, which the kernel writes as "max", as -1, or as nearly 2^63.
func limitsOf(dir string, cgroups map[string]string) containerLoad {
	var load containerLoad
	var quota, period uint64
	if cgroup, v1 := cgroups["cpu"]; v1 {
		cpu := path.Join(dir, "cpu", cgroup)
		quota, _ = numberIn(path.Join(cpu, quotaFile), "")
		period, _ = numberIn(path.Join(cpu, periodFile), "")
		load.ThrottledNanos, _ = numberIn(path.Join(cpu, "cpu.stat"), "throttled_time")
		load.LimitBytes, _ = numberIn(path.Join(dir, "memory", cgroups["memory"], "memory.limit_in_bytes"), "")
	} else {
		cgroup := path.Join(dir, cgroups[""])
		text, _ := os.ReadFile(path.Join(cgroup, "cpu.max"))
		_, _ = fmt.Fscan(strings.NewReader(string(text)), &quota, &period)
		micros, _ := numberIn(path.Join(cgroup, "cpu.stat"), "throttled_usec")
		load.ThrottledNanos = micros * 1000
		load.LimitBytes, _ = numberIn(path.Join(cgroup, "memory.max"), "")
	}
	if period > 0 {
		load.Millicores = quota * 1000 / period
	}
	if load.LimitBytes > 1<<62 {
		load.LimitBytes = 0
	}
	return load
}

// cpuNanosOf is the time that all threads of a process have run in user mode.
func cpuNanosOf(pid int) uint64 {
	const userTime, tick = 11, 10 * time.Millisecond
	line := statOf(pid)
	ticks, _ := strconv.ParseUint(statField(line, userTime), 10, 64)
	return ticks * uint64(tick)
}
