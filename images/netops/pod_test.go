package main

import (
	"os"
	"os/exec"
	"os/signal"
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
	waitUntil(t, "SIGKILL has ended a frozen process", func() bool { return stateOf(started[0].pid) == "Z" })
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

// Only init is sure to run on the main thread. That thread sleeps uninterruptibly until its stopped child exits.
func init() {
	if os.Getenv("NETOPS_TEST_VFORK") == "" {
		return
	}
	// Any other signal would wake another thread, which would then take the SIGSTOP.
	signal.Ignore(syscall.SIGCHLD, syscall.SIGURG)
	if child, _, _ := syscall.RawSyscall(syscall.SYS_CLONE, syscall.CLONE_VFORK|uintptr(syscall.SIGCHLD), 0, 0); child == 0 {
		self, _, _ := syscall.RawSyscall(syscall.SYS_GETPID, 0, 0, 0)
		syscall.RawSyscall(syscall.SYS_KILL, self, uintptr(syscall.SIGSTOP), 0)
	}
	syscall.RawSyscall(syscall.SYS_EXIT_GROUP, 0, 0, 0)
}

func TestAProcessInVforkFreezesWithAllThreadsAndThaws(t *testing.T) {
	command := exec.Command(os.Args[0])
	command.Env = append(os.Environ(), "NETOPS_TEST_VFORK=1")
	command.SysProcAttr = &syscall.SysProcAttr{Setpgid: true}
	if err := command.Start(); err != nil {
		t.Fatal(err)
	}
	parent := command.Process.Pid
	t.Cleanup(func() { syscall.Kill(-parent, syscall.SIGKILL); command.Wait() })
	family := []process{{pid: parent}}
	waitUntil(t, "the child has stopped", func() bool {
		err := eachProcess(func(pid int, _ string) bool {
			if parentOf(pid) == parent && stateOf(pid) == "T" {
				family = append(family, process{pid: pid})
			}
			return true
		})
		return err == nil && len(family) == 2
	})

	if count, err := stopAll(func() ([]process, error) { return family, nil }); count != 2 || err != nil {
		t.Fatalf("%d, %v", count, err)
	}
	waitUntil(t, "the other threads have stopped", func() bool {
		threads, _ := threadsOf(parent)
		return len(threads) > 1 && !slices.ContainsFunc(threads, func(id int) bool { return id != parent && stateOf(id) != "T" })
	})
	if err := signalAll(family, syscall.SIGCONT); err != nil {
		t.Fatal(err)
	}
	waitUntil(t, "the parent has run to its end", func() bool { return stateOf(parent) == "Z" })
}

func waitUntil(t *testing.T, what string, done func() bool) {
	t.Helper()
	for end := time.Now().Add(10 * time.Second); !done(); time.Sleep(time.Millisecond) {
		if time.Now().After(end) {
			t.Fatal("timed out waiting until " + what)
		}
	}
}
