package main

import (
	"encoding/json"
	"flag"
	"fmt"
	"io"

	"github.com/vishvananda/netlink"
	"golang.org/x/sys/unix"
)

// connection stands for all tracked connections from one address to one port.
type connection struct {
	Container string `json:"container"`
	From      string `json:"from"`
	To        string `json:"to"`
	Port      uint16 `json:"port"`
}

// runConnections lists the connections that nodes track. The kernel keeps a closed TCP
// connection for up to two minutes, so short ones are listed too. Netlink is used because
// many kernels are built without /proc/net/nf_conntrack.
func runConnections(args []string, out io.Writer) error {
	containers := listFlag[string]{parse: parseContainer}
	flags := flag.NewFlagSet("connections", flag.ContinueOnError)
	flags.Var(&containers, "container", "full id of a node's container")
	if err := parseFlags(flags, args); err != nil {
		return err
	}
	if len(containers.values) == 0 {
		return usageError{"connections: specify at least one --container"}
	}
	lines := json.NewEncoder(out)
	for _, container := range containers.values {
		node := target{Container: container}
		flows, err := conntrackFlows(node)
		if err != nil {
			return fmt.Errorf("%s: %w", node, err)
		}
		for _, found := range distinctConnections(container, flows) {
			if err := lines.Encode(found); err != nil {
				return err
			}
		}
	}
	return nil
}

func conntrackFlows(node target) ([]*netlink.ConntrackFlow, error) {
	inside, err := node.openNetns()
	if err != nil {
		return nil, err
	}
	defer inside.Close()
	handle, err := netlink.NewHandleAt(inside, unix.NETLINK_NETFILTER)
	if err != nil {
		return nil, err
	}
	defer handle.Close()
	return retryDump(func() ([]*netlink.ConntrackFlow, error) {
		return handle.ConntrackTableList(netlink.ConntrackTable, unix.AF_INET)
	})
}

// distinctConnections takes the destination from the reply direction, where a Service's
// address is already translated to a pod's.
func distinctConnections(container string, flows []*netlink.ConntrackFlow) []connection {
	seen := map[connection]bool{}
	var distinct []connection
	for _, flow := range flows {
		found := connection{container, flow.Forward.SrcIP.String(), flow.Reverse.SrcIP.String(), flow.Reverse.SrcPort}
		if !seen[found] && !flow.Reverse.SrcIP.IsLoopback() {
			seen[found] = true
			distinct = append(distinct, found)
		}
	}
	return distinct
}
