package main

import (
	"encoding/json"
	"errors"
	"flag"
	"fmt"
	"io"
	"slices"
	"time"

	"github.com/vishvananda/netlink"
	"golang.org/x/sys/unix"
)

// linkReport describes one target after the change, which happened between AskedUnixNanos and AtUnixNanos. Carrier is
// read at the container's end. A link that is up but not Announced works after about a second. Frozen is the state of
// the container's cgroup freezer.
type linkReport struct {
	Pid            int       `json:"pid"`
	Interface      string    `json:"interface"`
	State          linkState `json:"state"`
	Changed        bool      `json:"changed"`
	Carrier        bool      `json:"carrier"`
	Announced      bool      `json:"announced,omitempty"`
	Frozen         bool      `json:"frozen"`
	AskedUnixNanos int64     `json:"asked_unix_nanos"`
	AtUnixNanos    int64     `json:"at_unix_nanos"`
}

// linkSummary is the last line of output. SkewNanos is the time from the first request to the last confirmation.
type linkSummary struct {
	Targets   int   `json:"targets"`
	Changed   int   `json:"changed"`
	SkewNanos int64 `json:"skew_nanos"`
}

type linkRequest struct {
	wanted        linkState // empty for a query
	pids          []int
	interfaceName string
}

func parseLink(args []string) (linkRequest, error) {
	var request linkRequest
	if len(args) == 0 {
		return request, usageError{"link: specify down, up or state"}
	}
	switch args[0] {
	case "down", "up":
		request.wanted = linkState(args[0])
	case "state":
	default:
		return request, usageError{fmt.Sprintf("link: %q is not one of down, up, state", args[0])}
	}
	pids := listFlag[int]{parse: parsePid}
	flags := flag.NewFlagSet("link", flag.ContinueOnError)
	flags.Var(&pids, "container-pid", "process id of the container on the host")
	flags.Var(&pids, "pid", "alias of --container-pid")
	flags.StringVar(&request.interfaceName, "interface", nodeInterface, "interface inside the container")
	if err := parseFlags(flags, args[1:]); err != nil {
		return request, err
	}
	if len(pids.values) == 0 {
		return request, usageError{"link: specify at least one --container-pid"}
	}
	for i, pid := range pids.values {
		if slices.Contains(pids.values[:i], pid) {
			return request, usageError{fmt.Sprintf("link: --container-pid %d is given twice", pid)}
		}
	}
	request.pids = pids.values
	return request, nil
}

// runLink sets the host end of each container's veth pair down or up, or reports its state. `link up` undoes `link
// down`.
func runLink(args []string, out io.Writer) error {
	request, err := parseLink(args)
	if err != nil {
		return err
	}
	// Inject all or nothing, because half a partition is a different experiment. A rollback restores as many links as
	// it can.
	return withVethPairs(request.pids, request.interfaceName, request.wanted == down, func(pairs []*vethPair) error {
		return switchLinks(pairs, request.wanted, out)
	})
}

// withVethPairs runs action on the veth pairs of containers. A missing pair is an error, and with needsAll it also
// prevents the action.
func withVethPairs(pids []int, interfaceName string, needsAll bool, action func([]*vethPair) error) error {
	host, err := netlink.NewHandle(unix.NETLINK_ROUTE)
	if err != nil {
		return fmt.Errorf("cannot open a netlink socket (is the container privileged?): %w", err)
	}
	defer host.Close()

	var pairs []*vethPair
	var missing error
	for _, pid := range pids {
		inside, err := networkNamespaceOf(pid)
		if err != nil {
			missing = errors.Join(missing, err)
			continue
		}
		defer inside.Close()
		found, err := findVethPair(pid, inside, host, interfaceName)
		if err != nil {
			missing = errors.Join(missing, err)
			continue
		}
		defer found.close()
		pairs = append(pairs, found)
	}
	if missing != nil && needsAll {
		return missing
	}
	return errors.Join(missing, action(pairs))
}

// switchLinks changes all links in a tight loop, to minimize the skew between them. It verifies the results afterwards.
func switchLinks(pairs []*vethPair, wanted linkState, out io.Writer) error {
	reports := make([]linkReport, len(pairs))
	failures := make([]error, len(pairs))
	start := time.Now().UnixNano()
	for i, c := range pairs {
		reports[i] = linkReport{Pid: c.pid, Interface: c.hostEnd.Attrs().Name, AskedUnixNanos: start, AtUnixNanos: start}
	}
	if wanted != "" {
		for i, c := range pairs {
			reports[i].AskedUnixNanos = time.Now().UnixNano()
			failures[i] = c.set(wanted)
			reports[i].AtUnixNanos = time.Now().UnixNano()
		}
	}
	for i, c := range pairs {
		if failures[i] == nil && wanted == up {
			reports[i].Announced = c.announce() == nil
		}
	}
	for i, c := range pairs {
		if failures[i] == nil {
			failures[i] = verifyLink(c, wanted, &reports[i])
		}
		if failures[i] != nil {
			failures[i] = fmt.Errorf("pid %d: %s: %w", c.pid, reports[i].Interface, failures[i])
		}
	}
	lines := json.NewEncoder(out)
	for i, report := range reports {
		if failures[i] == nil {
			if err := lines.Encode(report); err != nil {
				return err
			}
		}
	}
	if err := lines.Encode(summarize(reports)); err != nil {
		return err
	}
	return errors.Join(failures...)
}

// verifyLink completes a report. It fails if the host end is not in the requested state.
func verifyLink(c *vethPair, wanted linkState, report *linkReport) (err error) {
	if report.State, err = c.state(); err != nil {
		return err
	}
	if report.Carrier, err = c.carrier(); err != nil {
		return err
	}
	if wanted == "" {
		node, err := findFreezer(c.pid)
		if err != nil {
			return err
		}
		report.Frozen, err = node.isFrozen()
		return err
	}
	report.Changed = linkStateOf(c.hostEnd.Attrs().Flags) != wanted
	if report.State != wanted {
		return fmt.Errorf("was set %s but is %s", wanted, report.State)
	}
	return nil
}

func summarize(reports []linkReport) linkSummary {
	summary := linkSummary{Targets: len(reports)}
	var first, last int64
	for i, report := range reports {
		if report.Changed {
			summary.Changed++
		}
		if i == 0 || report.AskedUnixNanos < first {
			first = report.AskedUnixNanos
		}
		last = max(last, report.AtUnixNanos)
	}
	if len(reports) > 1 {
		summary.SkewNanos = last - first
	}
	return summary
}
