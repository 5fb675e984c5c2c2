package main

import (
	"bufio"
	"bytes"
	"encoding/json"
	"errors"
	"flag"
	"fmt"
	"io"
	"os"
	"os/exec"
	"slices"
	"strings"
	"syscall"
	"time"
	"unsafe"

	"golang.org/x/sys/unix"
)

// A pass over a pod misses the processes that are forked during it.
const skewPasses = 10

var errInClock = errors.New("a thread is entering a clock function")

// runSkew shifts the wall clock of a pod's processes by changing their copies of the vDSO. The offset 0 restores it.
func runSkew(args []string, out io.Writer) error {
	if len(args) == 0 || !slices.Contains([]string{"set", "look", "tell"}, args[0]) {
		return usageError{"skew: specify set, look or tell"}
	}
	switch args[0] {
	case "tell":
		return printOffset(os.Stdin, out)
	case "look":
		return reportSkew(args[1:], out)
	}
	var pod target
	var offset time.Duration
	flags := flag.NewFlagSet("skew", flag.ContinueOnError)
	pod.containerFlag(flags)
	flags.StringVar(&pod.Pod, "pod", "", "uid of the pod")
	flags.DurationVar(&offset, "offset", 0, "how far its wall clock is ahead")
	if err := parseFlags(flags, args[1:]); err != nil {
		return err
	}
	if pod.Container == "" || pod.Pod == "" {
		return usageError{"skew: specify --container and --pod"}
	}
	original, err := originalVDSO()
	if err != nil {
		if offset == 0 {
			return nil // no clock can have been skewed here
		}
		return err
	}
	return original.skewPod(pod, offset)
}

// readsClock leaves out the sandbox, the runtime's helper and our own workers.
func (p process) readsClock() bool {
	return !p.isNetops() && p.command != "pause" && !strings.HasPrefix(commOf(p.pid), "runc")
}

func (v vdso) skewPod(pod target, offset time.Duration) error {
	for range skewPasses {
		processes, err := pod.processes()
		changed := false
		for _, p := range processes {
			if !p.readsClock() {
				continue
			}
			wrote, failure := v.skew(p.pid, offset, func() bool {
				cgroups, _ := cgroupsOf(p.pid)
				return process{cgroups: cgroups}.podUID() == pod.Pod
			})
			changed = changed || wrote
			if failure != nil && !errors.Is(failure, errNoVDSO) && isAlive(p.pid) {
				err = errors.Join(err, fmt.Errorf("%s: the clock of %s (pid %d): %w", pod, p.command, p.pid, failure))
			}
		}
		// A process that a skew misses keeps the real time until the next call, but a restoration must miss none.
		if err != nil || !changed || offset != 0 {
			return err
		}
	}
	return fmt.Errorf("%s: its processes keep forking with a skewed clock", pod)
}

// skew reports whether it had to change the process. PIDs are reused, so it calls stillTarget once the process is
// halted.
func (v vdso) skew(pid int, offset time.Duration, stillTarget func() bool) (bool, error) {
	if image, _, err := vdsoOf(pid); err != nil || v.offsetOf(image) == offset {
		return false, err
	}
	write := func(addresses []int64) error {
		// Opened first, so that a write fails if the process starts another program after its vDSO was read.
		memory, err := os.OpenFile(fmt.Sprintf("/proc/%d/mem", pid), os.O_WRONLY, 0)
		if err != nil {
			return err
		}
		defer memory.Close()
		image, start, err := vdsoOf(pid)
		switch {
		case err != nil || !stillTarget():
			return err
		case v.offsetOf(image) == 0 && !bytes.HasPrefix(image, v.bytesFor(0)):
			return errors.New("it is not a 64-bit program, or another tool has changed its vDSO")
		case slices.ContainsFunc(addresses, func(address int64) bool { return v.splitsJump(address - start) }):
			return errInClock
		}
		_, err = memory.WriteAt(v.bytesFor(offset), start)
		return err
	}
	err := whileHalted(pid, write)
	for n := 0; n < skewPasses && (errors.Is(err, errInClock) || errors.Is(err, io.ErrUnexpectedEOF)); n++ {
		time.Sleep(10 * time.Millisecond)
		err = whileHalted(pid, write)
	}
	return true, err
}

// printOffset waits for the end of its input. It then prints the difference between the vDSO's time and the system
// call's.
func printOffset(in io.Reader, out io.Writer) error {
	fmt.Fprintln(out, "ready")
	if _, err := io.Copy(io.Discard, in); err != nil {
		return err
	}
	// The kernel's time is read last, so a pause only makes a sample smaller.
	samples := make([]int64, 5)
	for i := range samples {
		var kernel unix.Timespec
		seen := time.Now()
		if _, _, errno := syscall.RawSyscall(unix.SYS_CLOCK_GETTIME, unix.CLOCK_REALTIME, uintptr(unsafe.Pointer(&kernel)), 0); errno != 0 {
			return errno
		}
		samples[i] = seen.UnixNano() - kernel.Nano()
	}
	_, err := fmt.Fprintln(out, slices.Max(samples))
	return err
}

// measure skews a child process of netops, and returns the offset that the child observes. Measuring in the pod's own
// process would halt it at every check.
func (v vdso) measure(reader *exec.Cmd, offset time.Duration) (time.Duration, error) {
	in, stdinErr := reader.StdinPipe()
	pipe, stdoutErr := reader.StdoutPipe()
	if err := errors.Join(stdinErr, stdoutErr, reader.Start()); err != nil {
		return 0, err
	}
	defer reader.Wait()
	defer in.Close()
	answers := bufio.NewReader(pipe)
	if _, err := answers.ReadString('\n'); err != nil {
		return 0, err
	}
	if _, err := v.skew(reader.Process.Pid, offset, func() bool { return true }); err != nil {
		return 0, err
	}
	in.Close()
	var ahead time.Duration
	_, err := fmt.Fscan(answers, &ahead)
	return ahead, err
}

type clockReport struct {
	target
	Pid         int   `json:"pid"`
	OffsetNanos int64 `json:"offset_nanos"`
}

// reportSkew reports the wall clock offset of each process in the nodes.
func reportSkew(args []string, out io.Writer) error {
	containers, err := parseContainers("skew", args, nil)
	if err != nil {
		return err
	}
	original, err := originalVDSO()
	if err != nil {
		return err
	}
	nodes, err := processesOf(containers)
	if err != nil {
		return err
	}
	measured := map[time.Duration]time.Duration{0: 0}
	lines := json.NewEncoder(out)
	for i, container := range containers {
		for _, p := range nodes[i] {
			image, _, err := vdsoOf(p.pid)
			if err != nil || !p.readsClock() {
				continue // it may have ended
			}
			// Only code that netops generated is run, never bytes from a pod.
			offset := original.offsetOf(image)
			if _, known := measured[offset]; !known {
				if measured[offset], err = original.measure(exec.Command("/proc/self/exe", "skew", "tell"), offset); err != nil {
					return fmt.Errorf("reading a skewed clock: %w", err)
				}
			}
			if err := lines.Encode(clockReport{target{container, p.podUID()}, p.pid, int64(measured[offset])}); err != nil {
				return err
			}
		}
	}
	return nil
}

// checkClocks finds the processes whose clock is still skewed.
func checkClocks(node *nodeView, report func(kind, what string)) error {
	original, err := originalVDSO()
	if err != nil {
		return nil // no clock can have been skewed here
	}
	for _, p := range node.processes {
		if image, _, err := vdsoOf(p.pid); err == nil && original.offsetOf(image) != 0 {
			report("process", fmt.Sprintf("the clock of %s (pid %d) is skewed by %s", p.command, p.pid, original.offsetOf(image)))
		}
	}
	return nil
}
