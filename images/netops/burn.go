package main

import (
	"errors"
	"flag"
	"fmt"
	"io"
	"os"
	"os/signal"
	"path"
	"runtime"
	"strconv"
	"syscall"
	"time"
)

// A stress process exits after this time, in case the harness has died before its rollback.
const maxStressDuration = time.Hour

// runBurn consumes CPU and memory inside a node's cgroup. It exits when the node stops or when `end` kills it, and
// leaves nothing behind.
func runBurn(args []string, _ io.Writer) error {
	var node target
	var tag string
	var cores, mebibytes int
	flags := flag.NewFlagSet("burn", flag.ContinueOnError)
	flags.StringVar(&tag, "tag", "", "the fault's tag")
	node.containerFlag(flags)
	flags.IntVar(&cores, "cores", 0, "number of busy threads")
	flags.IntVar(&mebibytes, "mebibytes", 0, "memory to allocate")
	if err := parseFlags(flags, args); err != nil {
		return err
	}
	if node.Container == "" || !tagFormat.MatchString(tag) {
		return usageError{"burn: specify --tag and --container"}
	}
	if cores < 0 || cores > 256 || mebibytes < 0 || mebibytes > 64<<10 || cores+mebibytes == 0 {
		return usageError{fmt.Sprintf("burn: %d cores and %d MiB are out of range", cores, mebibytes)}
	}
	processes, err := node.processes()
	if err != nil {
		return err
	}
	if err := joinNode(cgroupRoot, node, processes, os.Getpid()); err != nil {
		return err
	}
	runtime.GOMAXPROCS(max(cores, 1) + 1)
	memory := make([][]byte, 0, mebibytes)
	for range mebibytes {
		block := make([]byte, 1<<20)
		for at := 0; at < len(block); at += os.Getpagesize() {
			block[at] = 1 // the kernel allocates a page on its first write
		}
		memory = append(memory, block)
	}
	for range cores {
		go func() {
			for n := uint64(1); n != 0; n = n*6364136223846793005 + 1 {
			}
		}()
	}
	ended := make(chan os.Signal, 1)
	signal.Notify(ended, syscall.SIGTERM, syscall.SIGINT)
	end := time.After(maxStressDuration)
	for {
		select {
		case <-ended:
			runtime.KeepAlive(memory)
			return nil
		case <-end:
			return nil
		case <-time.After(time.Second):
			if processes, err := node.processes(); err == nil && !hasOtherProcess(processes) {
				return nil
			}
		}
	}
}

func hasOtherProcess(processes []process) bool {
	for _, candidate := range processes {
		if candidate.pid != os.Getpid() {
			return true
		}
	}
	return false
}

// cgroupsIn returns the cgroups of the process whose outermost container is the node.
func (p process) cgroupsIn(node target) map[string]string {
	if p.isExiting() {
		return nil
	}
	cgroups := map[string]string{}
	for controller, cgroup := range p.cgroups {
		if containerID.FindString(cgroup) == node.Container {
			cgroups[controller] = cgroup
		}
	}
	return cgroups
}

// nodeCgroups derives the cgroups of a node's container from one of its processes.
func nodeCgroups(node target, processes []process) (map[string]string, error) {
	for _, candidate := range processes {
		if cgroups := candidate.cgroupsIn(node); len(cgroups) > 0 {
			for controller, cgroup := range cgroups {
				cgroups[controller] = containerCgroup(cgroup)
			}
			return cgroups, nil
		}
	}
	return nil, fmt.Errorf("%s: does not run", node)
}

// joinNode moves a process into the cgroups of one of the node's processes, so that the node's accounting and limits
// apply. In cgroup v2, a cgroup that enables controllers for its children rejects processes with EBUSY. The next
// process's cgroup is tried then.
func joinNode(dir string, node target, processes []process, pid int) error {
	failed := fmt.Errorf("%s: does not run", node)
	for _, candidate := range processes {
		cgroups := candidate.cgroupsIn(node)
		if len(cgroups) == 0 {
			continue
		}
		err := joinCgroups(dir, cgroups, pid)
		if err == nil {
			return nil
		}
		failed = fmt.Errorf("%s: %w", node, err)
		if !errors.Is(err, syscall.EBUSY) {
			break
		}
	}
	return failed
}

// joinCgroups skips the cgroup v1 freezer, where the process could not be killed while the node is frozen.
func joinCgroups(dir string, cgroups map[string]string, pid int) error {
	joined := false
	for _, controller := range []string{"cpu", "cpuacct", "memory", ""} {
		cgroup, ok := cgroups[controller]
		if !ok || (controller == "" && joined) {
			continue
		}
		if err := os.WriteFile(path.Join(dir, controller, cgroup, "cgroup.procs"), []byte(strconv.Itoa(pid)), 0); err != nil {
			return err
		}
		joined = true
	}
	if !joined {
		return errors.New("has no cpu or memory cgroup")
	}
	return nil
}

// isExiting recognizes a process that has begun to exit on a host that mounts cgroup v1 and v2 side by side. The kernel then shows it in
// the root of every v1 hierarchy and still in its v2 cgroup, which has no controllers on such a host.
func (p process) isExiting() bool {
	return p.cgroups["cpu"] == "/" && p.cgroups["freezer"] == "/"
}
