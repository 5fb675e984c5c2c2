package main

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path"
	"path/filepath"
	"strings"

	"golang.org/x/sys/unix"
)

// All nodes of all testbeds share the kernel's loop devices, so another node may take a free device first.
const attachAttempts = 100

// attachLoop gives the image a free loop device. The kernel frees the device when it is neither open nor mounted.
func attachLoop(image *os.File) (*os.File, error) {
	const miscMajor, controlMinor = 10, 237
	control, err := openDevice("loop-control", unix.S_IFCHR, unix.Mkdev(miscMajor, controlMinor), os.O_RDWR)
	if err != nil {
		return nil, fmt.Errorf("volumes need loop devices; run `modprobe loop` on Docker's machine: %w", err)
	}
	defer control.Close()
	for range attachAttempts {
		number, err := unix.IoctlRetInt(int(control.Fd()), unix.LOOP_CTL_GET_FREE)
		if err != nil {
			return nil, fmt.Errorf("finding a free loop device: %w", err)
		}
		loop, err := openLoop(fmt.Sprintf("loop%d", number), os.O_RDWR)
		if err != nil {
			return nil, err
		}
		if err = configureLoop(int(loop.Fd()), int(image.Fd())); err == nil {
			return loop, nil
		}
		loop.Close()
		if !errors.Is(err, unix.EBUSY) {
			return nil, fmt.Errorf("attaching %s: %w", loop.Name(), err)
		}
	}
	return nil, errors.New("other programs took every free loop device")
}

func configureLoop(loop, image int) error {
	info := unix.LoopInfo64{Flags: unix.LO_FLAGS_AUTOCLEAR}
	err := unix.IoctlLoopConfigure(loop, &unix.LoopConfig{Fd: uint32(image), Info: info})
	if !errors.Is(err, unix.EINVAL) && !errors.Is(err, unix.ENOTTY) {
		return err
	}
	// Linux before 5.8 needs two steps.
	if err := unix.IoctlSetInt(loop, unix.LOOP_SET_FD, image); err != nil {
		return err
	}
	if err := unix.IoctlLoopSetStatus64(loop, &info); err != nil {
		return errors.Join(err, unix.IoctlSetInt(loop, unix.LOOP_CLR_FD, 0))
	}
	return nil
}

// attachedLoop opens the loop device that is backed by the image. It returns nil if there is none.
func attachedLoop(image *os.File) (*os.File, error) {
	var file unix.Stat_t
	if err := unix.Fstat(int(image.Fd()), &file); err != nil {
		return nil, err
	}
	devices, err := filepath.Glob("/sys/block/loop*")
	for _, device := range devices {
		// Only the file's name is reliable: its directory depends on mounts that may be gone.
		name, _ := os.ReadFile(device + "/loop/backing_file")
		if path.Base(strings.TrimSpace(string(name))) != path.Base(image.Name()) {
			continue
		}
		loop, err := openLoop(path.Base(device), os.O_RDONLY)
		if err == nil {
			var backing *unix.LoopInfo64
			backing, err = unix.IoctlLoopGetStatus64(int(loop.Fd()))
			if err == nil && backing.Device == file.Dev && backing.Inode == file.Ino {
				return loop, nil
			}
			loop.Close()
		}
		if err != nil && !errors.Is(err, unix.ENXIO) { // ENXIO: it has just been freed
			return nil, err
		}
	}
	return nil, err
}

func openLoop(name string, flags int) (*os.File, error) {
	numbers, err := os.ReadFile("/sys/block/" + name + "/dev")
	if err != nil {
		return nil, err
	}
	var major, minor uint32
	if _, err := fmt.Sscanf(string(numbers), "%d:%d", &major, &minor); err != nil {
		return nil, err
	}
	return openDevice(name, unix.S_IFBLK, unix.Mkdev(major, minor), flags)
}

func openLoopDevice(device uint64) (*os.File, error) {
	block, err := os.Readlink("/sys/dev/block/" + deviceNumbers(device))
	if err != nil {
		return nil, err
	}
	return openDevice(path.Base(block), unix.S_IFBLK, device, os.O_RDONLY)
}

// openDevice creates the device file if needed: a container's /dev has only the devices that existed when it was created.
func openDevice(name string, kind uint32, device uint64, flags int) (*os.File, error) {
	name = "/dev/" + name
	if err := unix.Mknod(name, kind|0o600, int(device)); err != nil && !errors.Is(err, fs.ErrExist) {
		return nil, fmt.Errorf("creating %s: %w", name, err)
	}
	file, err := os.OpenFile(name, flags, 0)
	if err != nil {
		return nil, err
	}
	var stat unix.Stat_t
	if err := unix.Fstat(int(file.Fd()), &stat); err != nil || stat.Mode&unix.S_IFMT != kind || stat.Rdev != device {
		file.Close()
		return nil, fmt.Errorf("%s is not the device %s", name, deviceNumbers(device))
	}
	return file, nil
}
