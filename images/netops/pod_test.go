package main

import (
	"os/exec"
	"slices"
	"syscall"
	"testing"
	"time"
)

func TestAProgramIsSelectedWithItsDescendants(t *testing.T) {
	parents := map[int]int{1: 0, 2: 1, 3: 2, 4: 3, 5: 1}
	all := []process{{pid: 4}, {pid: 3}, {pid: 1}, {pid: 2}, {pid: 5}}
	var kept []int
	for _, p := range withDescendants(all, func(p process) bool { return p.pid == 2 }, func(pid int) int { return parents[pid] }) {
		kept = append(kept, p.pid)
	}
	slices.Sort(kept)
	if !slices.Equal(kept, []int{2, 3, 4}) {
		t.Errorf("got %v", kept)
	}
}

func TestStoppedProcessesCanBeKilled(t *testing.T) {
	var started []process
	list := func() ([]process, error) {
		if len(started) < 3 { // one more on each call, like a program that forks
			command := exec.Command("sleep", "60")
			if err := command.Start(); err != nil {
				t.Fatal(err)
			}
			t.Cleanup(func() { command.Process.Kill(); command.Wait() })
			started = append(started, process{pid: command.Process.Pid})
		}
		return started, nil
	}
	if count, err := stopAll(list); count != 3 || err != nil {
		t.Fatalf("%d, %v", count, err)
	}
	for _, p := range started {
		if state := stateOf(p.pid); state != "T" {
			t.Errorf("state %q", state)
		}
	}
	if err := signalAll(started, syscall.SIGKILL); err != nil {
		t.Fatal(err)
	}
	for end := time.Now().Add(10 * time.Second); stateOf(started[0].pid) != "Z"; time.Sleep(time.Millisecond) {
		if time.Now().After(end) {
			t.Fatal("a frozen process outlived SIGKILL")
		}
	}
	if _, err := stopAll(func() ([]process, error) { return nil, nil }); err == nil {
		t.Error("freezing no process succeeded")
	}
}

func TestAChildForkedDuringTheLastScanIsStopped(t *testing.T) {
	start := func() process {
		command := exec.Command("sleep", "60")
		if err := command.Start(); err != nil {
			t.Fatal(err)
		}
		t.Cleanup(func() { command.Process.Kill(); command.Wait() })
		return process{pid: command.Process.Pid}
	}
	parent, child := start(), start()
	if _, err := stopAll(func() ([]process, error) { return []process{parent}, nil }); err != nil {
		t.Fatal(err)
	}
	listed := []process{parent}
	count, err := stopAll(func() ([]process, error) {
		defer func() { listed = []process{parent, child} }()
		return listed, nil
	})
	if state := stateOf(child.pid); count != 2 || err != nil || state != "T" {
		t.Errorf("%d frozen, the child in state %q, %v", count, state, err)
	}
}
