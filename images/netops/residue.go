package main

import (
	"encoding/json"
	"errors"
	"flag"
	"fmt"
	"io"
	"os"
	"path"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
)

// marker is in the name of every process, file and nftables object that netops creates. The harness uses the same
// string.
const marker = "aeterna-chaos"

// residue is something that a fault may have left in a node, and that an untouched node does not have.
type residue struct {
	Pid  int    `json:"pid"`
	Kind string `json:"kind"`
	What string `json:"what"`
}

// nodeView is a node as the host sees it: its init process, and all processes in or below its cgroup.
type nodeView struct {
	pid         int
	root        string // the host's path to its root file system
	containerID string // occurs in the cgroup path of each of its processes
	processes   []process
}

// residueChecks each search for one kind of residue. A check that cannot inspect its subject must fail, not report
// nothing.
var residueChecks = []func(*nodeView, func(kind, what string)) error{
	checkProcesses,
	checkClocks,
	checkFreezers,
	checkCPULimits,
	checkMounts,
	checkFiles,
	checkVolumes,
	checkNamespaces,
	checkHostVeth,
}

// runTraces reports the residue in nodes, and any fault process that is still running. It changes nothing.
func runTraces(args []string, out io.Writer) error {
	pids := listFlag[int]{parse: parsePid}
	flags := flag.NewFlagSet("traces", flag.ContinueOnError)
	flags.Var(&pids, "container-pid", "process id of a node's container on the host")
	flags.Var(&pids, "pid", "alias of --container-pid")
	if err := parseFlags(flags, args); err != nil {
		return err
	}
	if len(pids.values) == 0 {
		return usageError{"traces: specify at least one --container-pid"}
	}
	lines := json.NewEncoder(out)
	var failed error
	for _, pid := range pids.values {
		node, err := inspectNode(pid)
		if err != nil {
			failed = errors.Join(failed, err)
			continue
		}
		seen := map[residue]bool{}
		report := func(kind, what string) {
			found := residue{pid, kind, what}
			if !seen[found] {
				seen[found] = true
				failed = errors.Join(failed, lines.Encode(found))
			}
		}
		for _, check := range residueChecks {
			if err := check(node, report); err != nil {
				failed = errors.Join(failed, fmt.Errorf("pid %d: %w", pid, err))
			}
		}
	}
	helpers, err := faultProcesses(os.Getpid())
	for _, command := range helpers {
		err = errors.Join(err, lines.Encode(residue{0, "process", command}))
	}
	return errors.Join(failed, err)
}

// faultProcesses lists the background processes of faults in the netops container.
func faultProcesses(self int) ([]string, error) {
	cgroups, err := cgroupsOf(self)
	if err != nil {
		return nil, err
	}
	var found []string
	for _, cgroup := range cgroups {
		if !containerID.MatchString(cgroup) {
			continue // outside a container, the neighbouring processes are unrelated
		}
		neighbours, err := processesIn(containerID.FindString(cgroup))
		if err != nil {
			return nil, err
		}
		for _, p := range neighbours {
			argv := cmdlineOf(p.pid)
			if p.pid != self && len(argv) > 1 && slices.Contains([]string{"delay", "burn", "stress", "stall"}, argv[1]) {
				found = append(found, fmt.Sprintf("%s (pid %d)", strings.Join(argv, " "), p.pid))
			}
		}
		return found, nil
	}
	return found, nil
}

// containerID matches the container id in a cgroup path.
var containerID = regexp.MustCompile(`[0-9a-f]{64}`)

func inspectNode(pid int) (*nodeView, error) {
	cgroups, err := cgroupsOf(pid)
	if err != nil {
		return nil, fmt.Errorf("pid %d: %w; is the container running, and does netops share the host's pid namespace (--pid host)?", pid, err)
	}
	node := &nodeView{pid: pid, root: fmt.Sprintf("/proc/%d/root", pid)}
	for _, path := range cgroups {
		if id := containerID.FindString(path); id != "" {
			node.containerID = id
		}
	}
	if node.containerID == "" {
		return nil, fmt.Errorf("pid %d: its cgroups %v contain no container id", pid, cgroups)
	}
	node.processes, err = processesIn(node.containerID)
	return node, err
}

// volumeDir is where a node keeps persistent volumes. Each is a file system in an image file.
const volumeDir = "/var/lib/rancher/k3s/storage"

// checkMounts finds mounted loop devices that are not volumes.
func checkMounts(node *nodeView, report func(kind, what string)) error {
	mounts, err := os.ReadFile(fmt.Sprintf("/proc/%d/mountinfo", node.pid))
	if err != nil {
		return err
	}
	for line := range strings.SplitSeq(string(mounts), "\n") {
		point, source := parseMount(line)
		if !strings.HasPrefix(source, "/dev/loop") {
			continue
		}
		file, err := os.ReadFile("/sys/block/" + path.Base(source) + "/loop/backing_file")
		if err != nil {
			file = []byte("a file that is gone")
		}
		if strings.HasPrefix(string(file), volumeDir+"/") {
			continue
		}
		report("mount", fmt.Sprintf("%s on %s, from %s", source, point, strings.TrimSpace(string(file))))
	}
	return nil
}

// parseMount returns the mount point and source of a mountinfo line.
func parseMount(line string) (point, source string) {
	before, after, _ := strings.Cut(line, " - ")
	left, right := strings.Fields(before), strings.Fields(after)
	if len(left) < 5 || len(right) < 2 {
		return "", ""
	}
	return left[4], right[1]
}

// dataDirs are glob patterns for the directories of a node that hold pods' data.
var dataDirs = []string{
	volumeDir + "/*",
	"/var/lib/kubelet/pods/*/volumes/*/*",
	"/tmp",
	"/var/tmp",
}

// checkFiles finds filler files. They are created in a volume's root, so a database's directories need not be walked.
func checkFiles(node *nodeView, report func(kind, what string)) error {
	for _, dir := range dataDirs {
		found, err := filepath.Glob(node.root + dir + "/." + marker + "-*")
		if err != nil {
			return err
		}
		for _, file := range found {
			size := int64(0)
			if info, err := os.Lstat(file); err == nil {
				size = info.Size()
			}
			report("file", fmt.Sprintf("%s, %d MiB", strings.TrimPrefix(file, node.root), size>>20))
		}
	}
	return nil
}
