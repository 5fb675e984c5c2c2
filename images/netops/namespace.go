package main

import (
	"errors"
	"fmt"
	"io/fs"
	"runtime"

	"github.com/vishvananda/netns"
)

// networkNamespaceOf opens the network namespace of a process. It refuses netops's own, which is the host's: this is
// the guard that keeps network faults off the host.
func networkNamespaceOf(pid int) (netns.NsHandle, error) {
	namespace, err := netns.GetFromPath(fmt.Sprintf("/proc/%d/ns/net", pid))
	switch {
	case errors.Is(err, fs.ErrNotExist):
		return -1, fmt.Errorf("pid %d: no such process; is the container running, and does netops share the host's pid namespace (--pid host)?", pid)
	case err != nil:
		return -1, fmt.Errorf("pid %d: cannot open its network namespace: %w", pid, err)
	}
	ours, err := netns.Get()
	if err != nil {
		namespace.Close()
		return -1, fmt.Errorf("cannot open netops's own network namespace: %w", err)
	}
	defer ours.Close()
	if namespace.Equal(ours) {
		namespace.Close()
		return -1, fmt.Errorf("pid %d: is in the host's network namespace, which netops never changes", pid)
	}
	return namespace, nil
}

// enterNetns moves the calling goroutine into a network namespace permanently. The thread stays locked, so the runtime
// discards it when the goroutine ends.
func enterNetns(namespace netns.NsHandle) error {
	if !namespace.IsOpen() {
		return nil
	}
	runtime.LockOSThread()
	return netns.Set(namespace)
}

// inNetns runs action in a network namespace and then restores the thread's own. The thread is reused, because creating
// one costs more than a request. A dial to an IP address opens its socket on the calling thread.
func inNetns(namespace netns.NsHandle, action func() error) error {
	if !namespace.IsOpen() {
		return action()
	}
	// If the namespace cannot be restored, the thread stays locked and ends with its goroutine.
	runtime.LockOSThread()
	original, err := netns.Get()
	if err != nil {
		return err
	}
	defer original.Close()
	if err := netns.Set(namespace); err != nil {
		return err
	}
	failed := action()
	if netns.Set(original) == nil {
		runtime.UnlockOSThread()
	}
	return failed
}
