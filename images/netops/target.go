package main

import (
	"encoding/json"
	"flag"
	"fmt"
	"io"
	"os"
	"regexp"
	"slices"
	"strings"
	"time"

	"github.com/vishvananda/netns"
)

// podUID matches the pod in a cgroup path. The kubelet's cgroupfs driver writes the UID with hyphens, and the systemd
// driver with underscores.
var podUID = regexp.MustCompile(`pod([0-9a-f]{8}[-_][0-9a-f]{4}[-_][0-9a-f]{4}[-_][0-9a-f]{4}[-_][0-9a-f]{12})`)

// podUID returns the UID of the process's pod, or "" for a process of the node itself.
func (p process) podUID() string {
	for _, path := range p.cgroups {
		if found := podUID.FindStringSubmatch(path); found != nil {
			return strings.ReplaceAll(found[1], "_", "-")
		}
	}
	return ""
}

// leftContainer reports whether a process is outside the container's v1 freezer cgroup. An exiting process appears in
// the root cgroup while it still has its pod's network namespace, and would be mistaken for a process of the node.
func (p process) leftContainer(container string) bool {
	cgroup, v1 := p.cgroups["freezer"]
	return v1 && !strings.Contains(cgroup, container)
}

// podContainerID returns the runtime's id of the process's container in its pod, or "" outside pods.
func (p process) podContainerID() string {
	for _, path := range p.cgroups {
		at := podUID.FindStringIndex(path)
		if at == nil {
			continue
		}
		if id := containerID.FindString(path[at[1]:]); id != "" {
			return id
		}
	}
	return ""
}

// parseContainer requires a full container id. Ids are matched as substrings of cgroup paths, so a shorter one could
// match other containers.
func parseContainer(text string) (string, error) {
	if len(text) != 64 || containerID.FindString(text) != text {
		return "", fmt.Errorf("%q is not the full id of a container", text)
	}
	return text, nil
}

// target is a node, or one of its pods.
type target struct {
	Container string `json:"container"`
	Pod       string `json:"pod,omitempty"`
}

// validate checks a target that was decoded from JSON. An empty container id would match every process on the host.
func (p target) validate() error {
	_, err := parseContainer(p.Container)
	return err
}

func (p target) String() string {
	if p.Pod == "" {
		return "container " + p.Container[:12]
	}
	return "pod " + p.Pod + " in container " + p.Container[:12]
}

// processes lists the processes of the target. Those of a node exclude its pods.
func (p target) processes() ([]process, error) {
	all, err := processesIn(p.Container)
	if err != nil {
		return nil, err
	}
	return slices.DeleteFunc(all, func(one process) bool { return one.podUID() != p.Pod || one.leftContainer(p.Container) }), nil
}

// openNetns opens the target's network namespace. The caller closes it.
func (p target) openNetns() (netns.NsHandle, error) {
	processes, err := p.processes()
	if err != nil {
		return netns.None(), err
	}
	for _, containerID := range processes {
		if found, err := networkNamespaceOf(containerID.pid); err == nil {
			return found, nil
		}
	}
	return netns.None(), fmt.Errorf("%s: has no process whose network namespace can be entered", p)
}

// processCount counts processes, and those among them that are stopped or frozen.
type processCount struct {
	Processes int `json:"processes"`
	Suspended int `json:"held"`
}

func (t *processCount) add(suspended bool) {
	t.Processes++
	if suspended {
		t.Suspended++
	}
}

// taskSample is a snapshot of a process's scheduling state.
type taskSample struct {
	state    string
	wchan    string // the kernel function in which it sleeps
	switches string // its context switch counters
}

func sampleTask(pid int) taskSample {
	where, _ := os.ReadFile(fmt.Sprintf("/proc/%d/wchan", pid))
	status, _ := os.ReadFile(fmt.Sprintf("/proc/%d/status", pid))
	_, after, _ := strings.Cut(string(status), "voluntary_ctxt_switches:")
	return taskSample{stateOf(pid), string(where), after}
}

// suspended reports whether a process is stopped or frozen, without consulting its cgroup. The v1 freezer leaves a task
// in state D, like disk I/O. A task that waits for I/O runs again soon, so its two samples differ.
func (before taskSample) suspended(now taskSample) bool {
	switch now.state {
	case "T", "t":
		return true
	case "D":
		return before == now
	}
	return now.wchan == "__refrigerator" || now.wchan == "do_freezer_trap"
}

// sampleInterval is longer than an I/O wait on a healthy disk.
const sampleInterval = 25 * time.Millisecond

type processReport struct {
	Container string                   `json:"container"`
	Node      processCount             `json:"node"`
	Pods      map[string]*processCount `json:"pods"`
	Members   map[string]*processCount `json:"members"`
	// Programs are keyed by container id and process name.
	Programs map[string]map[string]*processCount `json:"programs"`
}

func newProcessReport(container string) processReport {
	return processReport{container, processCount{}, map[string]*processCount{}, map[string]*processCount{}, map[string]map[string]*processCount{}}
}

func (r *processReport) add(p process, name string, suspended bool) {
	r.Node.add(suspended)
	addCount(r.Pods, p.podUID(), suspended)
	containerID := p.podContainerID()
	addCount(r.Members, containerID, suspended)
	if containerID != "" {
		if r.Programs[containerID] == nil {
			r.Programs[containerID] = map[string]*processCount{}
		}
		addCount(r.Programs[containerID], name, suspended)
	}
}

// runProcesses counts the running and suspended processes of each node, pod, container and program.
func runProcesses(args []string, out io.Writer) error {
	containers := listFlag[string]{parse: parseContainer}
	flags := flag.NewFlagSet("processes", flag.ContinueOnError)
	flags.Var(&containers, "container", "full id of a node's container")
	if err := parseFlags(flags, args); err != nil {
		return err
	}
	if len(containers.values) == 0 {
		return usageError{"processes: specify at least one --container"}
	}
	nodes, err := processesOf(containers.values)
	if err != nil {
		return err
	}
	before := map[int]taskSample{}
	for _, node := range nodes {
		for _, p := range node {
			before[p.pid] = sampleTask(p.pid)
		}
	}
	time.Sleep(sampleInterval)
	lines := json.NewEncoder(out)
	for i, container := range containers.values {
		report := newProcessReport(container)
		for _, p := range nodes[i] {
			now := sampleTask(p.pid)
			if now.state == "" || now.state == "Z" {
				continue // it has ended
			}
			suspended := before[p.pid].suspended(now) || inFrozenCgroup(cgroupRoot, p)
			if !suspended && dying(statOf(p.pid)) {
				continue // SIGKILL wakes a stopped process, but it never runs its own code again
			}
			report.add(p, commOf(p.pid), suspended)
		}
		if err := lines.Encode(report); err != nil {
			return err
		}
	}
	return nil
}

func addCount(counts map[string]*processCount, key string, suspended bool) {
	if key == "" {
		return
	}
	if counts[key] == nil {
		counts[key] = &processCount{}
	}
	counts[key].add(suspended)
}
