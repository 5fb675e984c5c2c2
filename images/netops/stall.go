package main

import (
	"bufio"
	"context"
	"encoding/json"
	"errors"
	"flag"
	"fmt"
	"io"
	"os"
	"os/exec"
	"os/signal"
	"runtime"
	"slices"
	"strings"
	"sync"
	"syscall"
	"time"

	"golang.org/x/sys/unix"
)

const (
	// A write to the page cache that takes longer counts as blocked, even if the kernel provides no wchan.
	blockedAfter = 3 * time.Second
	// A holder first writes all dirty pages of its volume, and only then can it end.
	holderExitTimeout = 10 * time.Second
)

// runStall blocks all writes to a volume by freezing its file system. Blocked processes cannot be killed, and a frozen
// file system outlives its mounts. So a separate process, the holder, owns each stall. It thaws the volume on SIGTERM
// or when the node dies.
func runStall(ctx context.Context, args []string, out io.Writer) error {
	if len(args) == 0 || !slices.Contains([]string{"start", "hold", "end", "probe"}, args[0]) {
		return usageError{"stall: specify start, hold, end or probe"}
	}
	var name string
	var delay time.Duration
	containers, err := parseContainers("stall", args[1:], func(flags *flag.FlagSet) {
		flags.StringVar(&name, "volume", "", "name of a volume of that node")
		flags.DurationVar(&delay, "delay", 0, "how long each write waits; 0 for the whole stall")
	})
	if err != nil {
		return err
	}
	if verb := args[0]; verb == "start" || verb == "hold" {
		if name == "" || len(containers) > 1 {
			return usageError{"stall: specify one --container and one --volume"}
		}
		if verb == "start" {
			return startHolder(containers[0], name, delay)
		}
		return holdStall(ctx, containers[0], name, delay, out)
	}
	for _, container := range containers {
		if args[0] == "end" {
			err = errors.Join(err, endStalls(container, name))
		} else {
			err = errors.Join(err, probeNode(container, name, delay, out))
		}
	}
	return err
}

// startHolder returns when the volume is frozen.
func startHolder(container, name string, delay time.Duration) error {
	holder := exec.Command("/proc/self/exe", "stall", "hold", "--container", container, "--volume", name, "--delay", delay.String())
	holder.Args[0] = os.Args[0]
	holder.SysProcAttr = &syscall.SysProcAttr{Setsid: true}
	answers, err := holder.StdoutPipe()
	if err != nil {
		return err
	}
	holder.Stderr = holder.Stdout
	if err := holder.Start(); err != nil {
		return err
	}
	answer, _ := bufio.NewReader(answers).ReadString('\n')
	go holder.Wait()
	if !strings.HasPrefix(answer, "{") {
		return fmt.Errorf("the volume %s was not stalled: %s", name, strings.TrimSpace(answer))
	}
	return nil
}

func holdStall(ctx context.Context, container, name string, delay time.Duration, out io.Writer) error {
	// The parent may be gone when the result is printed, and this process must still thaw the volume.
	signal.Ignore(syscall.SIGPIPE)
	pid, err := initOf(container)
	if err != nil {
		return err
	}
	volumes, err := volumesOf(pid, container, name)
	defer closeVolumes(volumes)
	if len(volumes) == 0 {
		return errors.Join(err, fmt.Errorf("%s has no usable volume %s", target{Container: container}, name))
	}
	wanted := func() bool { return ctx.Err() == nil && isAlive(pid) }
	if delay > 0 {
		return volumes[0].delayWhile(wanted, func() { time.Sleep(delay) }, out)
	}
	return volumes[0].stallWhile(wanted, out)
}

func (v *volume) stallWhile(wanted func() bool, out io.Writer) error {
	if err := v.request(fsFreeze, 0); err != nil {
		return fmt.Errorf("freezing the volume %s: %w", v.name, err)
	}
	err := json.NewEncoder(out).Encode(map[string]string{"stalled": v.name})
	for err == nil && wanted() {
		time.Sleep(50 * time.Millisecond)
	}
	return errors.Join(err, v.thaw())
}

// thaw accepts a volume that is not frozen.
func (v *volume) thaw() error {
	if err := v.request(fsThaw, 0); err != nil && !errors.Is(err, syscall.EINVAL) {
		return fmt.Errorf("thawing the volume %s: %w", v.name, err)
	}
	return nil
}

// endStalls ends the stall of one volume, or of all volumes of the node. It needs no process of the pod or the node to run.
func endStalls(container, name string) error {
	for end := time.Now().Add(holderExitTimeout); ; time.Sleep(20 * time.Millisecond) {
		holders, err := holdersOf(container, name)
		if err = errors.Join(err, signalAll(holders, syscall.SIGTERM)); err != nil {
			return err
		}
		if len(holders) == 0 {
			break
		}
		if time.Now().After(end) {
			return fmt.Errorf("the process %d still holds a stall after %s", holders[0].pid, holderExitTimeout)
		}
	}
	// In case a holder was killed. A node that is off thaws its volumes when it boots.
	return withVolumes(container, name, func(volumes []*volume) error { return inParallel(volumes, (*volume).thaw) })
}

func holdersOf(container, name string) ([]process, error) {
	wanted := []string{"stall", "hold", "--container", container, "--volume"}
	var holders []process
	err := eachProcess(func(pid int, _ string) bool {
		if argv := cmdlineOf(pid); len(argv) >= 7 && slices.Equal(argv[1:6], wanted) && (name == "" || argv[6] == name) {
			holders = append(holders, process{pid: pid})
		}
		return true
	})
	return holders, err
}

// withVolumes calls action with the volumes that may be stalled. It skips a stopped node, and volumes that fail
// verification.
func withVolumes(container, name string, action func([]*volume) error) error {
	pid, err := initOf(container)
	if errors.Is(err, errNodeOff) {
		return nil
	}
	if err != nil {
		return err
	}
	volumes, _ := volumesOf(pid, container, name)
	defer closeVolumes(volumes)
	return action(volumes)
}

type probeReport struct {
	Container string `json:"container"`
	Volume    string `json:"volume"`
	Blocked   bool   `json:"blocked"`
}

func probeNode(container, name string, delay time.Duration, out io.Writer) error {
	var printing sync.Mutex
	return withVolumes(container, name, func(volumes []*volume) error {
		return inParallel(volumes, func(v *volume) error {
			probe := v.blocksWrites
			if delay > 0 {
				probe = func() (bool, error) { return v.delaysWrites(delay) }
			}
			blocked, err := probe()
			if err != nil {
				return err
			}
			printing.Lock()
			defer printing.Unlock()
			return json.NewEncoder(out).Encode(probeReport{container, v.name, blocked})
		})
	})
}

// dup duplicates the descriptor, because a blocked writer may outlive the caller's.
func (v *volume) dup() (*volume, error) {
	fd, err := unix.FcntlInt(v.root.Fd(), unix.F_DUPFD_CLOEXEC, 0)
	if err != nil {
		return nil, err
	}
	return &volume{name: v.name, root: os.NewFile(uintptr(fd), v.name)}, nil
}

// blocksWrites attempts a write. A failed write does not count as blocked. A blocked one occupies its thread until the
// stall ends.
func (v *volume) blocksWrites() (bool, error) {
	own, err := v.dup()
	if err != nil {
		return false, err
	}
	thread, done := make(chan int, 1), make(chan struct{})
	go func() {
		runtime.LockOSThread()
		defer runtime.UnlockOSThread()
		defer close(done)
		defer own.root.Close()
		thread <- unix.Gettid()
		if file, err := own.unnamedFile(); err == nil {
			_, _ = file.WriteString(marker)
			file.Close()
		}
	}()
	waitsIn := fmt.Sprintf("/proc/self/task/%d/wchan", <-thread)
	for end := time.Now().Add(blockedAfter); time.Now().Before(end); {
		select {
		case <-done:
			return false, nil
		case <-time.After(200 * time.Millisecond):
		}
		if where, _ := os.ReadFile(waitsIn); string(where) == "percpu_rwsem_wait" {
			break // the lock that a freeze takes
		}
	}
	return true, nil
}

// checkVolumes finds what a stall or a power cut has left.
func checkVolumes(node *nodeView, report func(kind, what string)) error {
	volumes, _ := volumesOf(node.pid, node.containerID, "") // no fault touches a volume that fails verification
	defer closeVolumes(volumes)
	for _, v := range volumes {
		if v.isShutDown() {
			report("mount", "the volume "+v.name+" is shut down")
			continue
		}
		value, readErr := readCanary(v)
		blocked, err := v.blocksWrites()
		if err = errors.Join(readErr, err); err != nil {
			return err
		}
		if value != canaryMissing {
			report("file", "a power cut's canary on the volume "+v.name)
		}
		if blocked {
			report("frozen", "the volume "+v.name+" blocks writes")
		}
	}
	return nil
}
