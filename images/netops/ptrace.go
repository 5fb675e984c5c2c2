package main

import (
	"errors"
	"fmt"
	"os"
	"runtime"
	"strconv"
	"strings"
	"syscall"
	"time"

	"golang.org/x/sys/unix"
)

// A throttled container needs CPU time even to stop.
const haltTimeout = 5 * time.Second

// whileHalted stops all threads of a process and calls action with their instruction pointers. It uses ptrace, because
// the kernel resumes the threads when the tracer exits, even by SIGKILL.
func whileHalted(pid int, action func(addresses []int64) error) error {
	result := make(chan error, 1)
	go func() {
		// The thread ends with this goroutine, which releases the process.
		runtime.LockOSThread()
		if unix.Gettid() == os.Getpid() {
			// Go never ends the main thread. Keep it occupied, so that the nested call gets another one.
			defer runtime.UnlockOSThread()
			result <- whileHalted(pid, action)
			return
		}
		addresses, err := halt(pid)
		if err == nil {
			err = action(addresses)
		}
		result <- err
	}()
	return <-result
}

func halt(pid int) ([]int64, error) {
	seized := map[int]bool{}
	var attachErr error
	for end := time.Now().Add(haltTimeout); time.Now().Before(end); time.Sleep(200 * time.Microsecond) {
		threads, err := threadsOf(pid)
		if err != nil {
			return nil, err
		}
		var addresses []int64
		// A running thread may create another. Only a list that was read after all threads had stopped is complete.
		complete := true
		for _, id := range threads {
			if !isAlive(id) {
				continue
			}
			if _, known := seized[id]; !known {
				// An earlier tracer may still be ending.
				if attachErr = errors.Join(unix.PtraceSeize(id), unix.PtraceInterrupt(id)); attachErr != nil {
					complete = false
					continue
				}
			}
			address, halted := instructionPointer(id)
			complete = complete && halted && seized[id]
			seized[id] = halted
			addresses = append(addresses, address)
		}
		if complete {
			return addresses, nil
		}
	}
	if errors.Is(attachErr, syscall.EPERM) {
		return nil, errors.New("it has another tracer, or the kernel forbids ptrace")
	}
	return nil, fmt.Errorf("its threads have not halted after %s", haltTimeout)
}

// instructionPointer returns false for a running thread. An interrupted thread that waits in the kernel stops before it
// returns to user space.
func instructionPointer(thread int) (int64, bool) {
	line, _ := os.ReadFile(fmt.Sprintf("/proc/%d/syscall", thread))
	text := strings.TrimSpace(string(line))
	address, err := strconv.ParseInt(text[strings.LastIndexByte(text, ' ')+1:], 0, 64)
	return address, err == nil
}
