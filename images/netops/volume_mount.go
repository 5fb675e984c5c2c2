package main

import (
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path"
	"path/filepath"
	"runtime"
	"strings"
	"syscall"
	"time"

	"golang.org/x/sys/unix"
)

const (
	releaseInterval = 100 * time.Millisecond
	// A file system that still exists this many intervals after its node has stopped is assumed to be frozen.
	intervalsUntilThaw = 30
	maxIntervals       = 3000
	// A testbed runs about a hundred Go programs, whose runtimes poll in sleeps of 20 µs. With this slack the kernel wakes them less often.
	timerSlack = 2 * time.Millisecond
)

// nodeStorage mounts the volumes of the node in which this process runs. It uses system calls alone, so it works on any node image.
type nodeStorage struct {
	root  string
	ioctl ioctlFunc
	sleep func(time.Duration)
}

// runBoot prepares a starting node's mounts and packet filter. If a program is given, it also starts the DNS relay, and then replaces
// itself with the program, which therefore keeps PID 1.
func runBoot(program []string, _ io.Writer) error {
	// Pods with mountPropagation do not start on private mounts.
	if err := unix.Mount("", "/", "", unix.MS_SHARED|unix.MS_REC, ""); err != nil {
		return fmt.Errorf("sharing the mounts, which needs a privileged container: %w", err)
	}
	if err := errors.Join(rejectUnknownServices(), closeEgress()); err != nil {
		return fmt.Errorf("closing the node to the outside, which needs a kernel with nftables: %w", err)
	}
	if err := (nodeStorage{"/", kernelIoctl, time.Sleep}).mountAll(); err != nil || len(program) == 0 {
		return err
	}
	if err := raiseOpenFiles(); err != nil {
		return fmt.Errorf("raising the limit of open files: %w", err)
	}
	// The slack belongs to a thread. The node's processes inherit it from the one that starts the program.
	runtime.LockOSThread()
	if err := unix.Prctl(unix.PR_SET_TIMERSLACK, uintptr(timerSlack), 0, 0, 0); err != nil {
		return fmt.Errorf("setting the timer slack: %w", err)
	}
	if err := startDNS(); err != nil {
		return fmt.Errorf("starting the DNS relay: %w", err)
	}
	return fmt.Errorf("%s: %w", program[0], syscall.Exec(program[0], program, os.Environ()))
}

// raiseOpenFiles sets the soft limit that the node's pods inherit. Docker 29 starts containers with 1,024.
// Go raises its own limit too, but restores the original before exec unless the program calls Setrlimit.
func raiseOpenFiles() error {
	var limit syscall.Rlimit
	if err := syscall.Getrlimit(syscall.RLIMIT_NOFILE, &limit); err != nil {
		return err
	}
	// Some programs allocate or close every possible descriptor.
	limit.Cur = min(limit.Max, 1<<20)
	return syscall.Setrlimit(syscall.RLIMIT_NOFILE, &limit)
}

// runVolume serves the storage provisioner, whose helper pod has formatted DIRECTORY.ext4.
func runVolume(args []string, _ io.Writer) error {
	if len(args) == 2 {
		parent, name := path.Split(path.Clean(args[1]))
		node := nodeStorage{"/", kernelIoctl, time.Sleep}
		if action := map[string]func(string) error{"create": node.create, "remove": node.remove}[args[0]]; action != nil && parent == volumeDir+"/" {
			return action(name)
		}
	}
	return usageError{"volume: specify create or remove, and a directory in " + volumeDir}
}

func (n nodeStorage) directory(name string) string { return path.Join(n.root, volumeDir, name) }

func (n nodeStorage) create(name string) error {
	if err := n.mount(name); err != nil {
		return err
	}
	// initdb refuses a directory that is not empty.
	if err := os.Remove(n.directory(name) + "/lost+found"); err != nil && !errors.Is(err, fs.ErrNotExist) {
		return err
	}
	// Without the sync, an early power cut would undo both changes.
	return n.withVolume(name, func(v *volume) error { return errors.Join(v.root.Chmod(0o777), unix.Syncfs(v.fd())) })
}

func (n nodeStorage) remove(name string) error {
	if n.isMounted(name) {
		if err := n.unmount(name); err != nil {
			return err
		}
	}
	return errors.Join(os.RemoveAll(n.directory(name)+imageSuffix), os.RemoveAll(n.directory(name)))
}

func (n nodeStorage) mountAll() error {
	images, err := filepath.Glob(n.directory("*") + imageSuffix)
	for _, image := range images {
		name := strings.TrimSuffix(path.Base(image), imageSuffix)
		if err := n.mount(name); err != nil {
			return fmt.Errorf("mounting the volume %s: %w", name, err)
		}
	}
	return err
}

// mount also replays the journal. It does nothing if the volume is mounted.
func (n nodeStorage) mount(name string) error {
	if err := os.MkdirAll(n.directory(name), 0o755); err != nil || n.isMounted(name) {
		return err
	}
	image, err := os.OpenFile(n.directory(name)+imageSuffix, os.O_RDWR|unix.O_NOFOLLOW, 0)
	if err != nil {
		return err
	}
	defer image.Close()
	if err := n.awaitRelease(name, image); err != nil {
		return err
	}
	loop, err := attachLoop(image)
	if err != nil {
		return err
	}
	defer loop.Close()
	return n.mountDevice(name, loop)
}

// awaitRelease waits while the kernel still writes what the killed node has left: a second loop device would corrupt the file system.
// If the node was killed during a stall, the old device stays until its file system is thawed.
func (n nodeStorage) awaitRelease(name string, image *os.File) error {
	for waits := 1; waits <= maxIntervals; waits++ {
		old, err := attachedLoop(image)
		if old == nil {
			return err
		}
		if waits%intervalsUntilThaw == 0 && n.mountDevice(name, old) == nil {
			err = n.unmount(name)
		}
		old.Close()
		if err != nil {
			return err
		}
		n.sleep(releaseInterval)
	}
	return fmt.Errorf("its earlier loop device is still in use after %s", maxIntervals*releaseInterval)
}

func (n nodeStorage) mountDevice(name string, loop *os.File) error {
	return unix.Mount(loop.Name(), n.directory(name), "ext4", unix.MS_NOATIME, "")
}

// unmount thaws first, because a frozen file system keeps its loop device after its last unmount. A volume that was shut down may refuse
// the thaw, and is not frozen.
func (n nodeStorage) unmount(name string) error {
	_ = n.withVolume(name, (*volume).thaw)
	return unix.Unmount(n.directory(name), unix.MNT_DETACH)
}

func (n nodeStorage) isMounted(name string) bool {
	var own, parent unix.Stat_t
	return unix.Lstat(n.directory(name), &own) == nil && unix.Stat(n.directory(""), &parent) == nil && own.Dev != parent.Dev
}

// withVolume calls action only for a verified volume.
func (n nodeStorage) withVolume(name string, action func(*volume) error) error {
	root, err := os.OpenRoot(n.root)
	if err != nil {
		return err
	}
	defer root.Close()
	volumes, err := volumesBelow(root, name, n.ioctl)
	defer closeVolumes(volumes)
	return errors.Join(err, inParallel(volumes, action))
}
