package main

import (
	"encoding/json"
	"errors"
	"flag"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path"
	"strings"
	"syscall"

	"golang.org/x/sys/unix"
)

const fillerFile = "." + marker + "-filler"

// diskReport describes the file system of a pod's volume.
type diskReport struct {
	Path        string `json:"path"`
	TotalBytes  uint64 `json:"total_bytes"`
	FreeBytes   uint64 `json:"free_bytes"`
	FillerBytes int64  `json:"filler_bytes"`
	// Own is false when the node itself is on the same file system.
	Own bool `json:"own"`
}

// runDisk inspects, fills or empties the file system of a pod's volume. Filling creates a single file, which emptying
// deletes.
func runDisk(args []string, out io.Writer) error {
	if len(args) == 0 {
		return usageError{"disk: specify state, fill or empty"}
	}
	var pod target
	var mountPath string
	var maxBytes uint64
	flags := flag.NewFlagSet("disk", flag.ContinueOnError)
	pod.containerFlag(flags)
	flags.StringVar(&pod.Pod, "pod", "", "uid of the pod")
	flags.StringVar(&mountPath, "path", "", "where the volume is mounted in the pod")
	flags.Uint64Var(&maxBytes, "at-most", 0, "refuse to fill a file system larger than this many bytes")
	if err := parseFlags(flags, args[1:]); err != nil {
		return err
	}
	if pod.Container == "" || pod.Pod == "" || !path.IsAbs(mountPath) {
		return usageError{"disk: specify --container, --pod and an absolute --path"}
	}
	dir, err := podMountPath(pod, mountPath)
	if err != nil {
		if args[0] == "empty" && errors.Is(err, errNoSuchVolume) {
			return nil // the pod is gone
		}
		return err
	}
	report, err := inspectDisk(pod, dir)
	if err != nil {
		return err
	}
	report.Path = mountPath
	switch args[0] {
	case "state":
	case "fill":
		if !report.Own || report.TotalBytes > maxBytes {
			return fmt.Errorf("%s: %s is on a file system of %d MiB that %s; filling it could fill the host's disk",
				pod, mountPath, report.TotalBytes>>20, map[bool]string{true: "is separate from the node's", false: "the node also uses"}[report.Own])
		}
		if err := fill(path.Join(dir, fillerFile)); err != nil {
			return err
		}
	case "empty":
		if err := os.Remove(path.Join(dir, fillerFile)); err != nil && !errors.Is(err, fs.ErrNotExist) {
			return err
		}
	default:
		return usageError{fmt.Sprintf("disk: %q is not one of state, fill, empty", args[0])}
	}
	if report, err = inspectDisk(pod, dir); err != nil {
		return err
	}
	report.Path = mountPath
	return json.NewEncoder(out).Encode(report)
}

var errNoSuchVolume = errors.New("has no such volume")

// podMountPath returns the path through which the host reaches a mount of the pod.
func podMountPath(pod target, mountPath string) (string, error) {
	processes, err := pod.processes()
	if err != nil {
		return "", err
	}
	for _, p := range processes {
		mounts, err := os.ReadFile(fmt.Sprintf("/proc/%d/mountinfo", p.pid))
		if err != nil {
			continue
		}
		for line := range strings.SplitSeq(string(mounts), "\n") {
			if point, _ := parseMount(line); point == path.Clean(mountPath) {
				return fmt.Sprintf("/proc/%d/root%s", p.pid, path.Clean(mountPath)), nil
			}
		}
	}
	return "", fmt.Errorf("%s: %w at %s", pod, errNoSuchVolume, mountPath)
}

func inspectDisk(pod target, dir string) (diskReport, error) {
	var report diskReport
	var system unix.Statfs_t
	if err := unix.Statfs(dir, &system); err != nil {
		return report, err
	}
	report.TotalBytes = system.Blocks * uint64(system.Bsize)
	report.FreeBytes = system.Bavail * uint64(system.Bsize)
	nodeInit, err := initOf(pod.Container)
	if err != nil {
		return report, err
	}
	if report.Own, err = isSeparateFileSystem(dir, fmt.Sprintf("/proc/%d/root", nodeInit)); err != nil {
		return report, err
	}
	if info, err := os.Lstat(path.Join(dir, fillerFile)); err == nil {
		report.FillerBytes = info.Size()
	}
	return report, nil
}

// isSeparateFileSystem reports whether dir is on none of the node's own file systems. It fails if it cannot read the
// node's root, because the result permits filling the file system.
func isSeparateFileSystem(dir, nodeRoot string) (bool, error) {
	var volume, node unix.Stat_t
	if err := errors.Join(unix.Stat(dir, &volume), unix.Stat(nodeRoot, &node)); err != nil {
		return false, err
	}
	separate := node.Dev != volume.Dev
	for _, shared := range []string{"/var/lib/kubelet", "/var/lib/rancher", "/var/log", "/shared-volumes"} {
		if unix.Stat(nodeRoot+shared, &node) == nil && node.Dev == volume.Dev {
			separate = false
		}
	}
	return separate, nil
}

// fill allocates all free space to a file. It uses fallocate, because writing a gigabyte would slow down every user of
// the host's disk. The pod controls the directory, so a symbolic link is refused.
func fill(file string) error {
	out, err := os.OpenFile(file, os.O_CREATE|os.O_WRONLY|unix.O_NOFOLLOW, 0o600)
	if err != nil {
		return err
	}
	defer out.Close()
	end, err := out.Seek(0, io.SeekEnd)
	if err != nil {
		return err
	}
	for size := int64(64 << 20); size >= 512; {
		err := unix.Fallocate(int(out.Fd()), 0, end, size)
		switch {
		case err == nil:
			end += size
		case errors.Is(err, syscall.ENOSPC), errors.Is(err, syscall.EDQUOT):
			size /= 2
		case !errors.Is(err, syscall.EINTR):
			return fmt.Errorf("reserving the rest of %s: %w", path.Dir(file), err)
		}
	}
	return nil
}
