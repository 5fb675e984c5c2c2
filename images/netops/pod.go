package main

import (
	"encoding/json"
	"errors"
	"flag"
	"fmt"
	"io"
	"io/fs"
	"strings"
	"syscall"
	"time"
)

type podReport struct {
	Pod       string `json:"pod"`
	Processes int    `json:"processes"`
}

// runPod signals the processes of a pod, of one of its containers, or of one program. It bypasses the kubelet and the
// container runtime. thaw undoes freeze.
func runPod(args []string, out io.Writer) error {
	if len(args) == 0 {
		return usageError{"pod: specify freeze, thaw or kill"}
	}
	verb := args[0]
	var pod target
	var member, program string
	flags := flag.NewFlagSet("pod", flag.ContinueOnError)
	pod.containerFlag(flags)
	flags.StringVar(&pod.Pod, "pod", "", "uid of the pod")
	flags.StringVar(&member, "member", "", "only this container of the pod, by the runtime's id")
	flags.StringVar(&program, "program", "", "only the processes with this name and their descendants")
	if err := parseFlags(flags, args[1:]); err != nil {
		return err
	}
	if pod.Container == "" || pod.Pod == "" {
		return usageError{"pod: specify --container and --pod"}
	}
	action, known := map[string]func(target, selection) (int, error){"freeze": freezePod, "thaw": thawPod, "kill": killPod}[verb]
	if !known {
		return usageError{fmt.Sprintf("pod: %q is not one of freeze, thaw, kill", verb)}
	}
	processes, err := action(pod, selection{member, program})
	if err != nil {
		return fmt.Errorf("%s: %w", pod, err)
	}
	return json.NewEncoder(out).Encode(podReport{pod.Pod, processes})
}

// selection narrows down a pod's processes. An empty field matches all of them.
type selection struct{ containerID, program string }

func (s selection) processes(pod target) ([]process, error) {
	all, err := pod.processes()
	if err != nil {
		return nil, err
	}
	var chosen []process
	for _, p := range all {
		if s.containerID == "" || p.podContainerID() == s.containerID {
			chosen = append(chosen, p)
		}
	}
	if s.program == "" {
		return chosen, nil
	}
	return withDescendants(chosen, func(p process) bool { return commOf(p.pid) == s.program }, parentOf), nil
}

// withDescendants returns the chosen processes and their descendants.
func withDescendants(all []process, chosen func(process) bool, parent func(pid int) int) []process {
	taken := map[int]bool{}
	var kept []process
	for grown := true; grown; {
		grown = false
		for _, p := range all {
			if !taken[p.pid] && (chosen(p) || taken[parent(p.pid)]) {
				taken[p.pid], grown = true, true
				kept = append(kept, p)
			}
		}
	}
	return kept
}

func killPod(pod target, which selection) (int, error) {
	processes, err := which.processes(pod)
	if err != nil {
		return 0, err
	}
	return len(processes), signalAll(processes, syscall.SIGKILL)
}

func signalAll(processes []process, signal syscall.Signal) error {
	for _, p := range processes {
		// ESRCH means that the process has already exited.
		if err := syscall.Kill(p.pid, signal); err != nil && !errors.Is(err, syscall.ESRCH) {
			return err
		}
	}
	return nil
}

// freezePod uses SIGSTOP, so that the processes can still be killed like hung ones. The cgroup v1 freezer would defer
// even SIGKILL.
func freezePod(pod target, which selection) (int, error) {
	return stopAll(func() ([]process, error) { return which.processes(pod) })
}

// stopAll repeats until no process runs, because any of them may fork meanwhile. Only a list that was read after all
// had stopped is complete.
func stopAll(list func() ([]process, error)) (int, error) {
	stopped := false
	for end := time.Now().Add(freezeTimeout); ; time.Sleep(time.Millisecond) {
		processes, err := list()
		if err != nil {
			return 0, err
		}
		if len(processes) == 0 {
			return 0, errors.New("runs no such process")
		}
		var running []process
		for _, p := range processes {
			if !isStopped(statOf(p.pid)) {
				running = append(running, p)
			}
		}
		if len(running) == 0 && stopped {
			return len(processes), nil
		}
		stopped = len(running) == 0
		if !stopped && time.Now().After(end) {
			return 0, fmt.Errorf("%d of %d processes have not stopped after %s", len(running), len(processes), freezeTimeout)
		}
		if err := errors.Join(signalAll(running, syscall.SIGSTOP), stopThreadsOfBlocked(running)); err != nil {
			return 0, err
		}
	}
}

// isStopped reports whether the process of a stat line can run no more of its code. A process in an uninterruptible
// sleep stops as soon as it wakes. That may be never: after vfork, it waits for a child that is stopped too.
func isStopped(stat string) bool {
	state := statField(stat, 0)
	return strings.Contains("TtZX", state) || state == "D" && isPending(stat, syscall.SIGSTOP)
}

// stopThreadsOfBlocked signals each thread of the processes in an uninterruptible sleep. A signal to such a process
// waits for its main thread, while the other threads keep running.
func stopThreadsOfBlocked(processes []process) error {
	for _, p := range processes {
		if stateOf(p.pid) != "D" {
			continue
		}
		threads, _ := threadsOf(p.pid) // The next round checks the process again.
		for _, id := range threads {
			if err := syscall.Tgkill(p.pid, id, syscall.SIGSTOP); err != nil && !errors.Is(err, syscall.ESRCH) {
				return err
			}
		}
	}
	return nil
}

// thawPod thaws the pod's cgroup and sends SIGCONT.
func thawPod(pod target, which selection) (int, error) {
	processes, err := which.processes(pod)
	if err != nil {
		return 0, err
	}
	thawed := map[string]bool{}
	for _, p := range processes {
		f, err := freezerOf(cgroupRoot, p, podCgroup)
		if err != nil || thawed[f.file] {
			continue
		}
		thawed[f.file] = true
		if err := f.setFrozen(false); err != nil && !errors.Is(err, fs.ErrNotExist) {
			return 0, err
		}
	}
	return len(processes), signalAll(processes, syscall.SIGCONT)
}

// podCgroup truncates a cgroup path after the pod. It returns "" outside pods.
func podCgroup(cgroup string) string {
	at := podUID.FindStringIndex(cgroup)
	if at == nil {
		return ""
	}
	end := strings.IndexByte(cgroup[at[1]:], '/')
	if end < 0 {
		return cgroup
	}
	return cgroup[:at[1]+end]
}
