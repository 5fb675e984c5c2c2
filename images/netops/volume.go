package main

import (
	"encoding/binary"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"runtime"
	"strings"
	"unsafe"

	"golang.org/x/sys/unix"
)

const (
	imageSuffix = ".ext4"
	loopMajor   = 7

	// The ioctls EXT4_IOC_SHUTDOWN, FIFREEZE and FITHAW, which act on the whole file system behind a descriptor.
	ext4Shutdown = 0x8004587d
	fsFreeze     = 0xc0045877
	fsThaw       = 0xc0045878
)

// ioctlFunc sends a request with a 32-bit argument. Tests replace it.
type ioctlFunc func(fd int, request uint, argument *uint32) error

func kernelIoctl(fd int, request uint, argument *uint32) error {
	if _, _, errno := unix.Syscall(unix.SYS_IOCTL, uintptr(fd), uintptr(request), uintptr(unsafe.Pointer(argument))); errno != 0 {
		return errno
	}
	return nil
}

// storage is the open directory in which a node keeps its volumes: each is a file NAME.ext4, mounted on the directory NAME.
type storage struct {
	directory *os.File
	// system has the devices of the node's own file systems.
	nodeDevices map[uint64]bool
	ioctl       ioctlFunc
}

// volume is an open descriptor that storage.open has verified to be on one of the harness's loop devices. Nothing else
// may create one: a shutdown of any other file system could take down the host.
type volume struct {
	name   string
	device uint64
	root   *os.File
	image  *os.File
	ioctl  ioctlFunc
}

var errNodeOff = errors.New("does not run")

// initOf returns the host PID of a node's init process.
func initOf(container string) (int, error) {
	processes, err := target{Container: container}.processes()
	if err != nil {
		return 0, err
	}
	inside := map[int]bool{}
	for _, p := range processes {
		inside[p.pid] = true
	}
	for _, p := range processes {
		status, _ := os.ReadFile(fmt.Sprintf("/proc/%d/status", p.pid))
		_, after, _ := strings.Cut(string(status), "NSpid:")
		numbers, _, _ := strings.Cut(after, "\n")
		if strings.HasSuffix(numbers, "\t1") && !inside[parentOf(p.pid)] && isAlive(p.pid) {
			return p.pid, nil
		}
	}
	return 0, fmt.Errorf("%s: %w", target{Container: container}, errNodeOff)
}

// isAlive is false as soon as a process begins to exit. A node's init stays in the process table until all its processes have ended.
func isAlive(pid int) bool {
	_, err := os.Stat(fmt.Sprintf("/proc/%d/root", pid))
	return err == nil
}

// volumesOf opens the volumes of the node with this init process, or only the named volume. It returns the verified
// ones even with an error. The caller closes them.
func volumesOf(pid int, container, only string) ([]*volume, error) {
	root, err := os.OpenRoot(fmt.Sprintf("/proc/%d/root", pid))
	if err != nil {
		return nil, err
	}
	defer root.Close()
	// Check after opening the root, because the PID may have been reused before that.
	if cgroups, err := os.ReadFile(fmt.Sprintf("/proc/%d/cgroup", pid)); err != nil || !strings.Contains(string(cgroups), container) {
		return nil, fmt.Errorf("pid %d is not in the container %s", pid, container)
	}
	return volumesBelow(root, only, kernelIoctl)
}

func volumesBelow(root *os.Root, only string, ioctl ioctlFunc) ([]*volume, error) {
	directory, err := root.Open(volumeDir[1:])
	if errors.Is(err, fs.ErrNotExist) {
		return nil, nil // the node never had a volume
	}
	if err != nil {
		return nil, err
	}
	defer directory.Close()
	s := storage{directory, map[uint64]bool{}, ioctl}
	for _, own := range []string{".", volumeDir[1:], "var/lib/kubelet", "var/lib/rancher", "var/log"} {
		if file, err := root.Open(own); err == nil {
			var stat unix.Stat_t
			if unix.Fstat(int(file.Fd()), &stat) == nil {
				s.nodeDevices[stat.Dev] = true
			}
			file.Close()
		}
	}
	files, err := directory.Readdirnames(0)
	var found []*volume
	for _, file := range files {
		name, isImage := strings.CutSuffix(file, imageSuffix)
		if !isImage || (only != "" && name != only) {
			continue
		}
		if v, verifyErr := s.open(name); verifyErr != nil {
			err = errors.Join(err, fmt.Errorf("refusing the volume %s: %w", name, verifyErr))
		} else {
			found = append(found, v)
		}
	}
	return found, err
}

func (s storage) openEntry(name string, flags int) (*os.File, error) {
	fd, err := unix.Openat(int(s.directory.Fd()), name, flags|unix.O_RDONLY|unix.O_NOFOLLOW|unix.O_CLOEXEC|unix.O_NONBLOCK, 0)
	if err != nil {
		return nil, fmt.Errorf("opening %s: %w", name, err)
	}
	return os.NewFile(uintptr(fd), name), nil
}

// open resolves a volume's paths once. The verification and every later ioctl use only the descriptors. While the root
// is open, its file system holds the loop device, so the device cannot be attached to another file.
func (s storage) open(name string) (*volume, error) {
	root, err := s.openEntry(name, unix.O_DIRECTORY)
	if err != nil {
		return nil, err
	}
	image, err := s.openEntry(name+imageSuffix, 0)
	if err != nil {
		root.Close()
		return nil, err
	}
	v := &volume{name: name, root: root, image: image, ioctl: s.ioctl}
	if v.device, err = s.verify(int(root.Fd()), int(image.Fd())); err != nil {
		v.close()
		return nil, err
	}
	return v, nil
}

// verify returns the root's device if that is a loop device that is backed by the image and holds a journaled ext4.
func (s storage) verify(root, image int) (uint64, error) {
	var mounted, file unix.Stat_t
	var system unix.Statfs_t
	if err := errors.Join(unix.Fstat(root, &mounted), unix.Fstat(image, &file), unix.Fstatfs(root, &system)); err != nil {
		return 0, err
	}
	switch {
	case s.nodeDevices[mounted.Dev] || mounted.Dev == file.Dev:
		return 0, errors.New("it is on one of the node's own file systems")
	case unix.Major(mounted.Dev) != loopMajor:
		return 0, errors.New("it is not on a loop device")
	case system.Type != unix.EXT4_SUPER_MAGIC:
		return 0, errors.New("it is not an ext4 file system")
	}
	loop, err := openLoopDevice(mounted.Dev)
	if err != nil {
		return 0, err
	}
	defer loop.Close()
	backing, err := unix.IoctlLoopGetStatus64(int(loop.Fd()))
	if err != nil {
		return 0, fmt.Errorf("%s: %w", loop.Name(), err)
	}
	if file.Mode&unix.S_IFMT != unix.S_IFREG || backing.Device != file.Dev || backing.Inode != file.Ino || backing.Offset != 0 {
		return 0, fmt.Errorf("%s is not backed by the volume's own file", loop.Name())
	}
	const compatibleFeatures, hasJournal = 1024 + 0x5c, 0x4 // in the superblock
	features := make([]byte, 4)
	if _, err := unix.Pread(image, features, compatibleFeatures); err != nil {
		return 0, err
	}
	if binary.LittleEndian.Uint32(features)&hasJournal == 0 {
		return 0, errors.New("its file system has no journal; recreate the testbed with `./chaos down` and `./chaos up`")
	}
	return mounted.Dev, nil
}

func deviceNumbers(device uint64) string {
	return fmt.Sprintf("%d:%d", unix.Major(device), unix.Minor(device))
}

func (v *volume) fd() int { return int(v.root.Fd()) }

// request is the only function that sends an ioctl to a whole file system.
func (v *volume) request(request uint, argument uint32) error {
	// Otherwise a finalizer could close the descriptor, and another file could get its number.
	defer runtime.KeepAlive(v.root)
	return v.ioctl(v.fd(), request, &argument)
}

// unnamedFile is a new file that no directory lists. It is deleted when it is closed, or when the journal is replayed.
func (v *volume) unnamedFile() (*os.File, error) {
	fd, err := unix.Openat(v.fd(), ".", unix.O_TMPFILE|unix.O_RDWR|unix.O_CLOEXEC, 0o600)
	if err != nil {
		return nil, err
	}
	return os.NewFile(uintptr(fd), v.name), nil
}

func (v *volume) close() {
	v.root.Close()
	v.image.Close()
}

func closeVolumes(volumes []*volume) {
	for _, v := range volumes {
		v.close()
	}
}
