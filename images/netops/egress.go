package main

import (
	"encoding/json"
	"errors"
	"flag"
	"fmt"
	"io"
	"net"
	"net/netip"
	"os"
	"regexp"
	"slices"
	"time"
)

const (
	// egressSocket is in the netops container, which belongs to one testbed.
	egressSocket = "/egress.sock"
	// attachInterval is how soon the filter notices that a node has booted. The node's kubelet takes longer to start.
	attachInterval = time.Second
	filterTimeout  = 10 * time.Second
)

// initProcess matches the status of a process that has PID 1 in a container.
var initProcess = regexp.MustCompile(`(?m)^NSpid:.*\t1$`)

// egressRequest asks the filter for its rejections, after any change.
type egressRequest struct {
	// Containers are the testbed's nodes. Without any, the request changes nothing.
	Containers []string    `json:"containers"`
	Allowed    []allowance `json:"allowed"`
}

type egressResponse struct {
	Rejected []rejection `json:"rejected"`
	Error    string      `json:"error"`
}

// runEgress controls the egress filter, a process that outlives the harness. allow starts it if necessary.
func runEgress(args []string, out io.Writer) error {
	var request egressRequest
	switch {
	case slices.Equal(args, []string{"filter"}):
		return runFilter()
	case slices.Equal(args, []string{"rejected"}):
	case len(args) > 0 && args[0] == "allow":
		var err error
		request.Containers, err = parseContainers("egress", args[1:], func(flags *flag.FlagSet) {
			flags.Func("wanted", "JSON: the allowed destinations", func(text string) error { return json.Unmarshal([]byte(text), &request.Allowed) })
		})
		if err == nil {
			err = startFilter()
		}
		if err != nil {
			return err
		}
	default:
		return usageError{"egress: specify allow, rejected or filter"}
	}
	response, err := askFilter(request)
	for _, one := range response.Rejected {
		err = errors.Join(err, json.NewEncoder(out).Encode(one))
	}
	return err
}

func askFilter(request egressRequest) (response egressResponse, err error) {
	conn, err := net.Dial("unix", egressSocket)
	if err != nil {
		return response, fmt.Errorf("the egress filter is not running: %w", err)
	}
	defer conn.Close()
	err = errors.Join(conn.SetDeadline(time.Now().Add(filterTimeout)), json.NewEncoder(conn).Encode(request), json.NewDecoder(conn).Decode(&response))
	if response.Error != "" {
		err = errors.New(response.Error)
	}
	return response, err
}

func startFilter() error {
	if _, err := askFilter(egressRequest{}); err == nil {
		return nil
	}
	_ = os.Remove(egressSocket) // a killed filter leaves it behind
	if err := detach([]string{"egress", "filter"}); err != nil {
		return err
	}
	for end := time.Now().Add(filterTimeout); ; time.Sleep(10 * time.Millisecond) {
		if _, err := askFilter(egressRequest{}); err == nil || time.Now().After(end) {
			return err
		}
	}
}

// egressFilter serves all nodes of a testbed. It runs outside them, so that no fault stops it.
type egressFilter struct {
	policy     *egressPolicy
	containers []string
	nodes      map[string]*nodeFilter
}

func runFilter() error {
	listener, err := net.ListenUnix("unix", &net.UnixAddr{Name: egressSocket})
	if err != nil {
		return err
	}
	filter := egressFilter{policy: newEgressPolicy(), nodes: map[string]*nodeFilter{}}
	for {
		_ = listener.SetDeadline(time.Now().Add(attachInterval))
		conn, err := listener.Accept()
		if err != nil {
			// A node that is still being created is attached in a later round.
			_ = filter.attach()
			continue
		}
		var request egressRequest
		if conn.SetDeadline(time.Now().Add(filterTimeout)) == nil && json.NewDecoder(conn).Decode(&request) == nil {
			_ = json.NewEncoder(conn).Encode(filter.handle(request))
		}
		conn.Close()
	}
}

func (f *egressFilter) handle(request egressRequest) (response egressResponse) {
	if len(request.Containers) > 0 {
		f.containers = request.Containers
		if err := errors.Join(f.attach(), f.allow(request.Allowed)); err != nil {
			response.Error = oneLine(err)
		}
	}
	response.Rejected = f.policy.rejections()
	return response
}

// allow also ends the open connections that only the earlier allowances permitted.
func (f *egressFilter) allow(allowed []allowance) (failed error) {
	before := f.policy.allow(allowed)
	if slices.Equal(before, allowed) {
		return nil
	}
	for _, node := range f.nodes {
		failed = errors.Join(failed, node.revoke(func(to netip.AddrPort) bool {
			return f.policy.covers(before, to) && !f.policy.allows(to)
		}))
	}
	return failed
}

// attach gives each running node a filter. It searches /proc only while a node has none.
func (f *egressFilter) attach() error {
	var missing []string
	for _, container := range f.containers {
		if node := f.nodes[container]; node != nil && node.running() {
			continue
		} else if node != nil {
			node.queue.Close()
			delete(f.nodes, container)
		}
		missing = append(missing, container)
	}
	if len(missing) == 0 {
		return nil
	}
	processes, failed := processesOf(missing)
	for i, container := range missing {
		if pid, found := nodeInit(processes[i]); found {
			node, err := attachFilter(nodeSources{container, pid}, f.policy)
			if failed = errors.Join(failed, err); err == nil {
				f.nodes[container] = node
			}
		}
	}
	return failed
}

// nodeInit finds a node's first process, which is the only one with PID 1 whose parent is outside the node.
func nodeInit(processes []process) (pid int, found bool) {
	for _, p := range processes {
		status, _ := os.ReadFile(fmt.Sprintf("/proc/%d/status", p.pid))
		parent := parentOf(p.pid)
		if initProcess.Match(status) && !slices.ContainsFunc(processes, func(other process) bool { return other.pid == parent }) {
			return p.pid, p.podUID() == ""
		}
	}
	return 0, false
}
