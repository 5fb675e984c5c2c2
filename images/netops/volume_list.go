package main

import (
	"encoding/json"
	"flag"
	"fmt"
	"io"
	"os"
	"slices"
	"strings"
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
}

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
	processes, err := processesIn(container)
	for _, p := range processes {
		// The runtime's helper is in the pod's cgroup while it still has the node's mounts.
		if p.podUID() == "" || p.isNetops() || strings.HasPrefix(commOf(p.pid), "runc") {
			continue
		}
		text, _ := os.ReadFile(fmt.Sprintf("/proc/%d/mountinfo", p.pid)) // it may have ended
		for _, mount := range dataMounts(p.podUID(), string(text), byDevice) {
			if !slices.Contains(report.Mounts, mount) {
				report.Mounts = append(report.Mounts, mount)
			}
		}
	}
	return report, err
}

// dataMounts leaves out what a reboot discards (the container's root and memory), and the files that the kubelet provides.
func dataMounts(pod, mountinfo string, volumeByDevice map[string]string) []podMount {
	unescape := strings.NewReplacer(`\040`, " ", `\011`, "\t", `\012`, "\n", `\134`, `\`)
	var mounts []podMount
	for _, line := range strings.Split(mountinfo, "\n") {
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
			mounts = append(mounts, podMount{pod, point, volume})
		}
	}
	return mounts
}
