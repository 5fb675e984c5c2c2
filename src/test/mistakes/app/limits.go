package main

import (
	"errors"
	"runtime"
	"syscall"
	"time"
)

// leakingPool never returns the connection of a failed call.
func leakingPool(size int, call func() error) func() error {
	taken := make(chan struct{}, size)
	return func() error {
		select {
		case taken <- struct{}{}:
		default:
			return errors.New("all connections of the pool are in use")
		}
		if err := call(); err != nil {
			return err
		}
		<-taken
		return nil
	}
}

// computing uses CPU time, which is the same on a fast and a slow machine.
func computing(cost time.Duration) func() error {
	const rusageThread = 1
	used := func() time.Duration {
		var usage syscall.Rusage
		syscall.Getrusage(rusageThread, &usage)
		return time.Duration(usage.Utime.Nano() + usage.Stime.Nano())
	}
	return func() error {
		runtime.LockOSThread()
		defer runtime.UnlockOSThread()
		for start := used(); used()-start < cost; {
		}
		return nil
	}
}
