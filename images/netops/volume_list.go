package main

import (
	"encoding/json"
	"flag"
	"fmt"
	"io"
	"io/fs"
	"os"
	"regexp"
	"slices"
	"strings"
	"time"
)

// storageReport lists where the pods of a node can keep data.
type storageReport struct {
	Container string     `json:"container"`
	Volumes   []string   `json:"volumes"`
	Mounts    []podMount `json:"mounts"`
}

// podMount is a writable mount of a pod that outlasts a reboot of the node.
type podMount struct {
	Pod  string `json:"pod"`
	Path string `json:"path"`
	// Volume is empty for a mount of the node's own disk, such as an emptyDir or a hostPath.
	Volume string `json:"volume"`
	// IdleMillis is the time since a file in the mount was last modified, or -1 if it has no file.
	IdleMillis int64 `json:"idle_millis"`
	// HasKeys is set for a mount of the node's own disk if a recently modified file has a client's key in its name or content.
	HasKeys bool `json:"has_keys"`
}

// mostFiles bounds the search for a mount's newest file, because a hostPath can be the node's whole disk.
const mostFiles = 50_000

// mostBytes bounds the search for keys in one mount.
const mostBytes = 256 << 20

// unsyncedAge is more than the age at which the kernel writes a change to the disk by itself.
const unsyncedAge = time.Minute

// clientKey matches the keys of the class LedgerKeys.
var clientKey = regexp.MustCompile(`chaos-[0-9a-f]{8}-[0-9a-z]{8}-[0-9]{8}`)

// parseContainers parses one or more --container flags, and any flags that more defines.
func parseContainers(command string, args []string, more func(*flag.FlagSet)) ([]string, error) {
	containers := listFlag[string]{parse: parseContainer}
	flags := flag.NewFlagSet(command, flag.ContinueOnError)
	flags.Var(&containers, "container", "full id of a node's container")
	if more != nil {
		more(flags)
	}
	if err := parseFlags(flags, args); err != nil {
		return nil, err
	}
	if len(containers.values) == 0 {
		return nil, usageError{command + ": specify at least one --container"}
	}
	return containers.values, nil
}

// runVolumes lists the volumes of nodes and the mounts of their pods. It fails if a volume fails verification.
func runVolumes(args []string, out io.Writer) error {
	containers, err := parseContainers("volumes", args, nil)
	if err != nil {
		return err
	}
	for _, container := range containers {
		report, err := storageOf(container)
		if err != nil {
			return err
		}
		if err := json.NewEncoder(out).Encode(report); err != nil {
			return err
		}
	}
	return nil
}

func storageOf(container string) (storageReport, error) {
	report := storageReport{container, []string{}, []podMount{}}
	pid, err := initOf(container)
	if err != nil {
		return report, err
	}
	volumes, err := volumesOf(pid, container, "")
	defer closeVolumes(volumes)
	if err != nil {
		return report, err
	}
	byDevice := map[string]string{}
	for _, v := range volumes {
		report.Volumes = append(report.Volumes, v.name)
		byDevice[deviceNumbers(v.device)] = v.name
	}
	seen := map[podMount]bool{}
	processes, err := processesIn(container)
	for _, p := range processes {
		// The runtime's helper is in the pod's cgroup while it still has the node's mounts.
		if p.podUID() == "" || p.isNetops() || strings.HasPrefix(commOf(p.pid), "runc") {
			continue
		}
		text, _ := os.ReadFile(fmt.Sprintf("/proc/%d/mountinfo", p.pid)) // it may have ended
		for _, mount := range dataMounts(p.podUID(), string(text), byDevice) {
			if !seen[mount] {
				seen[mount] = true
				mount.inspect(fmt.Sprintf("/proc/%d/root", p.pid))
				report.Mounts = append(report.Mounts, mount)
			}
		}
	}
	return report, err
}

// inspect follows no link, and ignores files that vanish during the search.
func (m *podMount) inspect(containerRoot string) {
	m.IdleMillis = -1
	root, err := os.OpenRoot(containerRoot)
	if err != nil {
		return
	}
	defer root.Close()
	var newest time.Time
	visited, unread := 0, int64(mostBytes)
	_ = fs.WalkDir(root.FS(), m.Path[1:], func(name string, entry fs.DirEntry, err error) error {
		if visited++; visited > mostFiles {
			// The rest may have a file that is being written.
			newest, m.HasKeys = time.Now(), m.Volume == ""
			return fs.SkipAll
		}
		if err != nil || !entry.Type().IsRegular() {
			return nil
		}
		info, err := entry.Info()
		if err != nil {
			return nil
		}
		if info.ModTime().After(newest) {
			newest = info.ModTime()
		}
		if m.Volume == "" && !m.HasKeys && time.Since(info.ModTime()) < unsyncedAge {
			unread -= info.Size()
			m.HasKeys = unread < 0 || hasKey(root, name)
		}
		return nil
	})
	if !newest.IsZero() {
		m.IdleMillis = max(0, time.Since(newest).Milliseconds())
	}
}

func hasKey(root *os.Root, name string) bool {
	content, _ := fs.ReadFile(root.FS(), name) // it may have vanished
	return clientKey.MatchString(name) || clientKey.Match(content)
}

// dataMounts leaves out what a reboot discards (the container's root and memory), and the files that the kubelet provides.
func dataMounts(pod, mountinfo string, volumeByDevice map[string]string) []podMount {
	unescape := strings.NewReplacer(`\040`, " ", `\011`, "\t", `\012`, "\n", `\134`, `\`)
	var mounts []podMount
	for line := range strings.SplitSeq(mountinfo, "\n") {
		before, after, _ := strings.Cut(line, " - ")
		fields := strings.Fields(before)
		if len(fields) < 6 || !strings.HasPrefix(fields[5], "rw") {
			continue
		}
		point := unescape.Replace(fields[4])
		kind, _, _ := strings.Cut(after, " ")
		top, _, _ := strings.Cut(point[1:], "/")
		volume := volumeByDevice[fields[2]]
		provided := slices.Contains([]string{"", "proc", "sys", "dev"}, top) ||
			slices.Contains([]string{"/etc/hosts", "/etc/hostname", "/etc/resolv.conf"}, point)
		if volume != "" || (!provided && kind != "tmpfs") {
			mounts = append(mounts, podMount{Pod: pod, Path: point, Volume: volume})
		}
	}
	return mounts
}
