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

// A burner ends by itself after this time: no fault is meant to stay so long.
const burnsAtMost = time.Hour

// runBurn uses up processor time and memory inside a node's control group
// until it is ended, or the node is.
func runBurn(arguments []string, _ io.Writer) error {
	var node place
	var tag string
	var cores, mebibytes int
	options := flag.NewFlagSet("burn", flag.ContinueOnError)
	options.StringVar(&tag, "tag", "", "what names the act")
	node.containerOption(options)
	options.IntVar(&cores, "cores", 0, "how many threads never rest")
	options.IntVar(&mebibytes, "mebibytes", 0, "how much memory is in use")
	if err := parseOptions(options, arguments); err != nil {
		return err
	}
	if node.Container == "" || !tagFormat.MatchString(tag) {
		return usageError{"burn: name --tag and --container"}
	}
	if cores < 0 || cores > 256 || mebibytes < 0 || mebibytes > 64<<10 || cores+mebibytes == 0 {
		return usageError{fmt.Sprintf("burn: %d cores and %d MiB are nothing, or too much", cores, mebibytes)}
	}
	members, err := node.members()
	if err != nil {
		return err
	}
	if err := join(hostGroups, node, members, os.Getpid()); err != nil {
		return err
	}
	runtime.GOMAXPROCS(max(cores, 1) + 1)
	memory := make([][]byte, 0, mebibytes)
	for range mebibytes {
		block := make([]byte, 1<<20)
		for at := 0; at < len(block); at += os.Getpagesize() {
			block[at] = 1 // a page counts once it was written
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
	end := time.After(burnsAtMost)
	for {
		select {
		case <-ended:
			runtime.KeepAlive(memory)
			return nil
		case <-end:
			return nil
		case <-time.After(time.Second):
			if members, err := node.members(); err == nil && !othersThanUs(members) {
				return nil
			}
		}
	}
}

func othersThanUs(members []process) bool {
	for _, member := range members {
		if member.pid != os.Getpid() {
			return true
		}
	}
	return false
}

// ownGroups are the control groups of a process that the node's container has itself, not one in it.
func (p process) ownGroups(node place) map[string]string {
	if p.isExiting() {
		return nil
	}
	groups := map[string]string{}
	for controller, group := range p.groups {
		if containerID.FindString(group) == node.Container {
			groups[controller] = group
		}
	}
	return groups
}

// nodeGroups are the control groups of a node's container, by one of its own processes.
func nodeGroups(node place, members []process) (map[string]string, error) {
	for _, member := range members {
		if groups := member.ownGroups(node); len(groups) > 0 {
			for controller, group := range groups {
				groups[controller] = containerGroup(group)
			}
			return groups, nil
		}
	}
	return nil, fmt.Errorf("%s: does not run", node)
}

// join puts a process beside one of the node's own, where what they use is counted and limited. A group of the newer kind that hands
// its controllers on holds no processes, and says that it is busy; then another one's is tried.
func join(folder string, node place, members []process, pid int) error {
	failed := fmt.Errorf("%s: does not run", node)
	for _, member := range members {
		groups := member.ownGroups(node)
		if len(groups) == 0 {
			continue
		}
		err := enterGroups(folder, groups, pid)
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

// enterGroups leaves the older kind of freezer out: a process in it could not be ended while the node is frozen.
func enterGroups(folder string, groups map[string]string, pid int) error {
	joined := false
	for _, controller := range []string{"cpu", "cpuacct", "memory", ""} {
		group, there := groups[controller]
		if !there || (controller == "" && joined) {
			continue
		}
		if err := os.WriteFile(path.Join(folder, controller, group, "cgroup.procs"), []byte(strconv.Itoa(pid)), 0); err != nil {
			return err
		}
		joined = true
	}
	if !joined {
		return errors.New("has no control group that counts")
	}
	return nil
}

// isExiting recognizes a process that has begun to exit on a host that mounts cgroup v1 and v2 side by side. The kernel then shows it in
// the root of every v1 hierarchy and still in its v2 group, which has no controllers on such a host.
func (p process) isExiting() bool {
	return p.groups["cpu"] == "/" && p.groups["freezer"] == "/"
}
