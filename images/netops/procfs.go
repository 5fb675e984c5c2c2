package main

import (
	"bytes"
	"fmt"
	"os"
	"path"
	"strconv"
	"strings"
	"syscall"
)

// process is a process in a node. Its PID is from the host's namespace.
type process struct {
	pid     int
	command string
	cgroups map[string]string // the cgroup path by controller; the key "" is cgroup v2
}

// processesIn lists the processes whose cgroup path contains the string.
func processesIn(cgroup string) ([]process, error) {
	found, err := processesOf([]string{cgroup})
	if err != nil {
		return nil, err
	}
	return found[0], nil
}

// processesOf lists the processes of several cgroups, in the same order. It scans /proc only once, because the scan
// takes longer than most commands' own work.
func processesOf(cgroups []string) ([][]process, error) {
	found := make([][]process, len(cgroups))
	err := eachProcess(func(pid int, text string) bool {
		for i, cgroup := range cgroups {
			if strings.Contains(text, cgroup) {
				found[i] = append(found[i], process{pid, commandOf(pid), parseCgroups(text)})
			}
		}
		return true
	})
	return found, err
}

// eachProcess calls visit with the content of /proc/PID/cgroup for every process of the host, until visit returns
// false.
func eachProcess(visit func(pid int, cgroups string) bool) error {
	entries, err := os.ReadDir("/proc")
	if err != nil {
		return err
	}
	for _, entry := range entries {
		pid, err := strconv.Atoi(entry.Name())
		if err != nil {
			continue
		}
		text, err := readSmall(fmt.Sprintf("/proc/%d/cgroup", pid))
		if err != nil {
			continue // it has ended meanwhile
		}
		if !visit(pid, text) {
			return nil
		}
	}
	return nil
}

func cgroupsOf(pid int) (map[string]string, error) {
	text, err := os.ReadFile(fmt.Sprintf("/proc/%d/cgroup", pid))
	if err != nil {
		return nil, err
	}
	return parseCgroups(string(text)), nil
}

// cmdlineOf returns a process's command and arguments.
func cmdlineOf(pid int) []string {
	line, err := os.ReadFile(fmt.Sprintf("/proc/%d/cmdline", pid))
	if err != nil {
		return nil
	}
	return strings.Split(strings.TrimRight(string(line), "\x00"), "\x00")
}

// commandOf returns the base name of argv[0], or the comm of a process without a command line.
func commandOf(pid int) string {
	line, err := os.ReadFile(fmt.Sprintf("/proc/%d/cmdline", pid))
	first, _, _ := bytes.Cut(line, []byte{0})
	if err != nil || len(first) == 0 {
		return commOf(pid)
	}
	return path.Base(string(first))
}

func (p process) isNetops() bool { return strings.HasPrefix(p.command, marker) }

// stateOf returns the state letter from /proc/PID/stat, or "" if the process is gone.
func stateOf(pid int) string { return statField(statOf(pid), 0) }

// parentOf returns the parent's PID, or 0 if the process is gone.
func parentOf(pid int) int {
	parent, _ := strconv.Atoi(statField(statOf(pid), 1))
	return parent
}

// threadsOf returns the ids of a process's threads.
func threadsOf(pid int) ([]int, error) {
	entries, err := os.ReadDir(fmt.Sprintf("/proc/%d/task", pid))
	ids := make([]int, len(entries))
	for i, entry := range entries {
		ids[i], _ = strconv.Atoi(entry.Name())
	}
	return ids, err
}

// statOf returns the line in /proc/PID/stat, or "" if the process is gone.
func statOf(pid int) string {
	line, _ := os.ReadFile(fmt.Sprintf("/proc/%d/stat", pid))
	return string(line)
}

// dying reports whether a stat line is that of a process that is gone, is exiting, or has SIGKILL pending.
func dying(stat string) bool {
	const exiting, signaled = 0x4, 0x400 // PF_EXITING and PF_SIGNALED
	flags, _ := strconv.ParseUint(statField(stat, 6), 10, 64)
	return stat == "" || flags&(exiting|signaled) != 0 || isPending(stat, syscall.SIGKILL)
}

// isPending reports whether a signal waits for the thread of a stat line. It omits signals that any thread may take.
func isPending(stat string, signal syscall.Signal) bool {
	pending, _ := strconv.ParseUint(statField(stat, 28), 10, 64)
	return pending&(1<<(signal-1)) != 0
}

// statField returns a field of /proc/PID/stat, where 0 is the state. It starts after the last parenthesis, because comm
// may contain any character.
func statField(line string, number int) string {
	fields := strings.Fields(line[strings.LastIndexByte(line, ')')+1:])
	if len(fields) <= number {
		return ""
	}
	return fields[number]
}

// commOf returns the process name as ps and pkill show it: at most 15 characters.
func commOf(pid int) string {
	name, _ := os.ReadFile(fmt.Sprintf("/proc/%d/comm", pid))
	return strings.TrimSpace(string(name))
}
