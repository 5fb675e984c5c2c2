package main

import (
	"encoding/json"
	"errors"
	"flag"
	"fmt"
	"io"
	"slices"
	"strings"
	"syscall"
	"time"
)

// powerReport is the result of a power command. SkewNanos is the time between the first target and the last.
type powerReport struct {
	Targets   int   `json:"targets"`
	SkewNanos int64 `json:"skew_nanos"`
	// SwitchedOff lists the PIDs of nodes that were killed instead of thawed, because an interrupted power cut had shut
	// down a volume.
	SwitchedOff []int `json:"switched_off,omitempty"`
}

// runPower kills or freezes containers simultaneously, like a power failure or a stalled host. Docker would handle them
// one by one. thaw undoes freeze. The harness restarts a killed container through Docker.
func runPower(args []string, out io.Writer) error {
	if len(args) == 0 {
		return usageError{"power: specify off, freeze or thaw"}
	}
	action, known := map[string]func([]*nodeFreezer) error{"off": powerOff, "freeze": freezeAll, "thaw": thawAll}[args[0]]
	if !known {
		return usageError{fmt.Sprintf("power: %q is not one of off, freeze, thaw", args[0])}
	}
	pids := listFlag[int]{parse: parsePid}
	flags := flag.NewFlagSet("power", flag.ContinueOnError)
	flags.Var(&pids, "container-pid", "process id of the container's init on the host")
	if err := parseFlags(flags, args[1:]); err != nil {
		return err
	}
	if len(pids.values) == 0 {
		return usageError{"power: specify at least one --container-pid"}
	}
	// Check every PID before acting on any: one may have been reused by a process of the host.
	var nodes []*nodeFreezer
	for _, pid := range pids.values {
		found, err := findFreezer(pid)
		if err != nil {
			return err
		}
		nodes = append(nodes, found)
	}
	report := powerReport{Targets: len(nodes)}
	var failed error
	if args[0] == "thaw" {
		nodes = slices.DeleteFunc(nodes, func(m *nodeFreezer) bool {
			cut := hasShutDownVolume(m)
			if cut {
				report.SwitchedOff = append(report.SwitchedOff, m.pid)
				failed = errors.Join(failed, killNodes([]*nodeFreezer{m}))
			}
			return cut
		})
	}
	start := time.Now()
	failed = errors.Join(failed, action(nodes))
	if report.Targets > 1 {
		report.SkewNanos = time.Since(start).Nanoseconds()
	}
	return errors.Join(failed, json.NewEncoder(out).Encode(report))
}

// nodeFreezer is a container's init process and the freezer of the whole container.
type nodeFreezer struct {
	pid int
	freezer
}

func findFreezer(pid int) (*nodeFreezer, error) {
	cgroups, err := cgroupsOf(pid)
	if err != nil {
		return nil, fmt.Errorf("pid %d: %w; is the container running, and does netops share the host's pid namespace (--pid host)?", pid, err)
	}
	p := process{pid: pid, cgroups: cgroups}
	found, err := freezerOf(cgroupRoot, p, containerCgroup)
	if err != nil {
		return nil, fmt.Errorf("pid %d: %w", pid, err)
	}
	return &nodeFreezer{pid, found}, nil
}

// containerCgroup truncates a cgroup path after the outermost container. It returns "" outside containers.
func containerCgroup(cgroup string) string {
	at := containerID.FindStringIndex(cgroup)
	if at == nil {
		return ""
	}
	end := strings.IndexByte(cgroup[at[1]:], '/')
	if end < 0 {
		return cgroup
	}
	return cgroup[:at[1]+end]
}

// powerOff disconnects the nodes first, because the kernel closes the sockets of a killed process and would tell their
// peers.
func powerOff(nodes []*nodeFreezer) error {
	if err := disconnect(nodes); err != nil {
		return err
	}
	return killNodes(nodes)
}

// disconnect takes the nodes' links down. A node that boots gets a new link, and `link up` restores any other.
func disconnect(nodes []*nodeFreezer) error {
	var pids []int
	for _, m := range nodes {
		pids = append(pids, m.pid)
	}
	return withVethPairs(pids, nodeInterface, true, func(pairs []*vethPair) (failed error) {
		for _, pair := range pairs {
			failed = errors.Join(failed, pair.set(down))
		}
		return failed
	})
}

// killNodes kills each container's init process. The kernel then kills the rest of its PID namespace.
func killNodes(nodes []*nodeFreezer) error {
	var failed error
	for _, m := range nodes {
		if err := syscall.Kill(m.pid, syscall.SIGKILL); err != nil && !errors.Is(err, syscall.ESRCH) {
			failed = errors.Join(failed, fmt.Errorf("pid %d: %w", m.pid, err))
		}
	}
	// In cgroup v1, a frozen process dies only once it is thawed. Errors are ignored, because the cgroup may already be
	// gone.
	_ = thawAll(nodes)
	return failed
}

// freezeAll requests every freeze before it waits for any, to minimize the skew.
func freezeAll(nodes []*nodeFreezer) error {
	var failed error
	for _, m := range nodes {
		failed = errors.Join(failed, m.setFrozen(true))
	}
	for _, m := range nodes {
		failed = errors.Join(failed, m.awaitFrozen())
	}
	return failed
}

func thawAll(nodes []*nodeFreezer) error {
	var failed error
	for _, m := range nodes {
		failed = errors.Join(failed, m.setFrozen(false))
	}
	return failed
}
