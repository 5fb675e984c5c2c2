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

// runPod acts on the processes of a pod, of one container in it, or of one
// program, past kubelet and container runtime.
func runPod(arguments []string, out io.Writer) error {
	if len(arguments) == 0 {
		return usageError{"pod: say freeze, thaw or kill"}
	}
	verb := arguments[0]
	var at place
	var member, program string
	options := flag.NewFlagSet("pod", flag.ContinueOnError)
	at.containerOption(options)
	options.StringVar(&at.Pod, "pod", "", "uid of the pod")
	options.StringVar(&member, "member", "", "only this container of the pod, by the runtime's id")
	options.StringVar(&program, "program", "", "only the processes of that name and all that they have started")
	if err := parseOptions(options, arguments[1:]); err != nil {
		return err
	}
	if at.Container == "" || at.Pod == "" {
		return usageError{"pod: name --container and --pod"}
	}
	act, known := map[string]func(place, selection) (int, error){"freeze": freezePod, "thaw": thawPod, "kill": killPod}[verb]
	if !known {
		return usageError{fmt.Sprintf("pod: %q is none of freeze, thaw, kill", verb)}
	}
	processes, err := act(at, selection{member, program})
	if err != nil {
		return fmt.Errorf("%s: %w", at, err)
	}
	return json.NewEncoder(out).Encode(podReport{at.Pod, processes})
}

// selection is a part of a pod's processes; each empty field leaves all of them.
type selection struct{ member, program string }

func (s selection) in(at place) ([]process, error) {
	all, err := at.members()
	if err != nil {
		return nil, err
	}
	var chosen []process
	for _, p := range all {
		if s.member == "" || p.memberOf() == s.member {
			chosen = append(chosen, p)
		}
	}
	if s.program == "" {
		return chosen, nil
	}
	return withDescendants(chosen, func(p process) bool { return nameOf(p.pid) == s.program }, parentOf), nil
}

// withDescendants keeps those that are chosen, and all that they have started.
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

func killPod(at place, which selection) (int, error) {
	members, err := which.in(at)
	if err != nil {
		return 0, err
	}
	return len(members), signalAll(members, syscall.SIGKILL)
}

func signalAll(processes []process, signal syscall.Signal) error {
	for _, p := range processes {
		// One that ended meanwhile needs no signal.
		if err := syscall.Kill(p.pid, signal); err != nil && !errors.Is(err, syscall.ESRCH) {
			return err
		}
	}
	return nil
}

// freezePod stops processes by a signal, so that they can still be killed, as
// what hangs can be: the older kind of freezer holds off even SIGKILL.
func freezePod(at place, which selection) (int, error) {
	return stopAll(func() ([]process, error) { return which.in(at) })
}

// stopAll looks again until none runs any more, for each may have started others
// meanwhile. Only a list that was made after all had stopped is complete.
func stopAll(look func() ([]process, error)) (int, error) {
	stopped := false
	for end := time.Now().Add(freezing); ; time.Sleep(time.Millisecond) {
		members, err := look()
		if err != nil {
			return 0, err
		}
		if len(members) == 0 {
			return 0, errors.New("runs no such process")
		}
		var running []process
		for _, p := range members {
			if !strings.Contains("TtZX", stateOf(p.pid)) {
				running = append(running, p)
			}
		}
		if len(running) == 0 && stopped {
			return len(members), nil
		}
		stopped = len(running) == 0
		if !stopped && time.Now().After(end) {
			return 0, fmt.Errorf("%d of %d processes do not stand still after %s", len(running), len(members), freezing)
		}
		if err := signalAll(running, syscall.SIGSTOP); err != nil {
			return 0, err
		}
	}
}

// thawPod continues whatever a signal or a freezer holds.
func thawPod(at place, which selection) (int, error) {
	members, err := which.in(at)
	if err != nil {
		return 0, err
	}
	thawed := map[string]bool{}
	for _, p := range members {
		f, err := freezerOf(hostGroups, p, podGroup)
		if err != nil || thawed[f.file] {
			continue
		}
		thawed[f.file] = true
		if err := f.ask(false); err != nil && !errors.Is(err, fs.ErrNotExist) {
			return 0, err
		}
	}
	return len(members), signalAll(members, syscall.SIGCONT)
}

// podGroup is the part of a control group's path that ends with the pod; empty
// outside pods.
func podGroup(group string) string {
	at := podUID.FindStringIndex(group)
	if at == nil {
		return ""
	}
	end := strings.IndexByte(group[at[1]:], '/')
	if end < 0 {
		return group
	}
	return group[:at[1]+end]
}
