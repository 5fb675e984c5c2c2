package main

import (
	"encoding/binary"
	"encoding/json"
	"errors"
	"flag"
	"fmt"
	"io"
	"net/netip"
	"os"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/google/nftables"
	"github.com/google/nftables/expr"
	"github.com/google/nftables/xt"
	"github.com/vishvananda/netns"
	"golang.org/x/sys/unix"
)

// A tag identifies one fault. In each network namespace, one nftables table holds the fault's rules, so deleting it
// removes them all.
var tagFormat = regexp.MustCompile(`^[a-z0-9]{4,16}$`)

// chainPriority is the priority of the mangle table, which comes before DNAT in prerouting and before SNAT in
// postrouting.
var chainPriority = nftables.ChainPriority(*nftables.ChainPriorityMangle)

// rule selects packets in one direction and applies an action to them.
type rule struct {
	Hook     string `json:"hook"`               // "in" for packets that arrive at the target, "out" for those that leave it
	From     string `json:"from,omitempty"`     // source CIDR
	To       string `json:"to,omitempty"`       // destination CIDR
	Protocol string `json:"protocol,omitempty"` // tcp or udp
	Port     uint16 `json:"port,omitempty"`     // destination port
	Action   string `json:"act"`                // drop, lose, queue or classify
	// PerTenThousand is the share of packets that "lose" drops.
	PerTenThousand uint32 `json:"per_ten_thousand,omitempty"`
	Queue          uint16 `json:"queue,omitempty"`
}

type targetRules struct {
	target
	Rules []rule          `json:"rules"`
	Shape *bandwidthLimit `json:"shape,omitempty"`
}

type trafficCounts struct {
	target
	Tag     string `json:"tag"`
	Rules   int    `json:"rules"`
	Packets uint64 `json:"packets"`
	Bytes   uint64 `json:"bytes"`
	Shaped  bool   `json:"shaped"`
}

// runTraffic sets, clears or lists the packet filter rules and qdiscs of network faults. They exist only in the network
// namespaces of nodes and pods, so they also disappear with those.
func runTraffic(args []string, out io.Writer) error {
	if len(args) == 0 {
		return usageError{"traffic: specify set, clear or list"}
	}
	var tag, wanted string
	containers := listFlag[string]{parse: parseContainer}
	flags := flag.NewFlagSet("traffic", flag.ContinueOnError)
	flags.StringVar(&tag, "tag", "", "the fault's tag: 4 to 16 lower-case letters and digits")
	flags.StringVar(&wanted, "wanted", "", "JSON: a list of targets with their rules")
	flags.Var(&containers, "container", "full id of a node's container")
	if err := parseFlags(flags, args[1:]); err != nil {
		return err
	}
	switch args[0] {
	case "set":
		if !tagFormat.MatchString(tag) {
			return usageError{fmt.Sprintf("traffic: %q is not a valid tag", tag)}
		}
		var targets []targetRules
		if err := json.Unmarshal([]byte(wanted), &targets); err != nil {
			return usageError{"traffic: --wanted: " + err.Error()}
		}
		for _, at := range targets {
			if err := at.validate(); err != nil {
				return usageError{"traffic: --wanted: " + err.Error()}
			}
		}
		return setTraffic(tag, targets)
	case "clear":
		if !tagFormat.MatchString(tag) {
			return usageError{fmt.Sprintf("traffic: %q is not a valid tag", tag)}
		}
		return clearTraffic(tag, containers.values)
	case "list":
		return listTraffic(containers.values, json.NewEncoder(out))
	}
	return usageError{fmt.Sprintf("traffic: %q is not one of set, clear, list", args[0])}
}

func tableOf(tag string) string { return marker + "-" + tag }

// setTraffic prepares all targets first, so that their rules take effect within milliseconds of each other.
func setTraffic(tag string, targets []targetRules) error {
	type prepared struct {
		at    targetRules
		space netns.NsHandle
		conn  *nftables.Conn
	}
	var ready []prepared
	defer func() {
		for _, p := range ready {
			p.space.Close()
		}
	}()
	for _, at := range targets {
		ns, err := at.openNetns()
		if err != nil {
			return err
		}
		conn, err := nftables.New(nftables.WithNetNSFd(int(ns)))
		if err != nil {
			ns.Close()
			return err
		}
		ready = append(ready, prepared{at, ns, conn})
		for _, r := range at.Rules {
			if r.Action == "queue" {
				if err := awaitQueue(at.target, r.Queue); err != nil {
					return err
				}
			}
		}
		if err := addRules(conn, tag, at.Rules); err != nil {
			return fmt.Errorf("%s: %w", at.target, err)
		}
	}
	for _, p := range ready {
		if err := p.conn.Flush(); err != nil {
			return fmt.Errorf("%s: %w", p.at.target, err)
		}
		// Create the qdisc after the table, because the rollback removes a qdisc only where it finds the table.
		if p.at.Shape != nil {
			if err := p.at.Shape.set(p.space); err != nil {
				return fmt.Errorf("%s: %w", p.at.target, err)
			}
		}
	}
	return nil
}

func addRules(conn *nftables.Conn, tag string, rules []rule) error {
	table := conn.AddTable(&nftables.Table{Family: nftables.TableFamilyIPv4, Name: tableOf(tag)})
	chains := map[string]*nftables.Chain{}
	for hook, at := range map[string]*nftables.ChainHook{"in": nftables.ChainHookPrerouting, "out": nftables.ChainHookPostrouting} {
		if slices.ContainsFunc(rules, func(r rule) bool { return r.Hook == hook }) {
			chains[hook] = conn.AddChain(&nftables.Chain{
				Name: strings.ToUpper(marker) + "-" + hook, Table: table, Type: nftables.ChainTypeFilter,
				Hooknum: at, Priority: &chainPriority,
			})
		}
	}
	for _, r := range rules {
		chain := chains[r.Hook]
		if chain == nil {
			return fmt.Errorf("%q is not a valid hook", r.Hook)
		}
		expressions, err := r.expressions()
		if err != nil {
			return err
		}
		conn.AddRule(&nftables.Rule{Table: table, Chain: chain, Exprs: expressions})
	}
	return nil
}

const register = 1

func (r rule) expressions() ([]expr.Any, error) {
	var all []expr.Any
	for _, side := range []struct {
		network string
		offset  uint32
	}{{r.From, sourceOffset}, {r.To, destinationOffset}} {
		if side.network == "" {
			continue
		}
		match, err := matchNetwork(side.network, side.offset)
		if err != nil {
			return nil, err
		}
		all = append(all, match...)
	}
	if r.Protocol != "" {
		number, known := map[string]byte{"tcp": unix.IPPROTO_TCP, "udp": unix.IPPROTO_UDP}[r.Protocol]
		if !known {
			return nil, fmt.Errorf("%q is not a supported protocol", r.Protocol)
		}
		all = append(all,
			&expr.Meta{Key: expr.MetaKeyL4PROTO, Register: register},
			&expr.Cmp{Op: expr.CmpOpEq, Register: register, Data: []byte{number}})
	}
	if r.Port != 0 {
		all = append(all,
			&expr.Payload{DestRegister: register, Base: expr.PayloadBaseTransportHeader, Offset: 2, Len: 2},
			&expr.Cmp{Op: expr.CmpOpEq, Register: register, Data: binary.BigEndian.AppendUint16(nil, r.Port)})
	}
	switch r.Action {
	case "drop":
		return append(all, &expr.Counter{}, &expr.Verdict{Kind: expr.VerdictDrop}), nil
	case "lose":
		if r.PerTenThousand < 1 || r.PerTenThousand > 10_000 {
			return nil, fmt.Errorf("a packet loss of %d in 10000 is out of range", r.PerTenThousand)
		}
		return append(all,
			&expr.Numgen{Register: register, Modulus: 10_000, Type: unix.NFT_NG_RANDOM},
			&expr.Byteorder{SourceRegister: register, DestRegister: register, Op: expr.ByteorderHton, Len: 4, Size: 4},
			&expr.Cmp{Op: expr.CmpOpLt, Register: register, Data: binary.BigEndian.AppendUint32(nil, r.PerTenThousand)},
			&expr.Counter{}, &expr.Verdict{Kind: expr.VerdictDrop}), nil
	case "queue":
		return append(all, &expr.Counter{}, queueTarget(r.Queue)), nil
	case "classify":
		return append(all, &expr.Counter{},
			&expr.Immediate{Register: register, Data: binary.NativeEndian.AppendUint32(nil, shapedClass)},
			&expr.Meta{Key: expr.MetaKeyPRIORITY, SourceRegister: true, Register: register}), nil
	}
	return nil, fmt.Errorf("%q is not one of drop, lose, queue, classify", r.Action)
}

// queueTarget sends packets to an NFQUEUE. The xtables target is used because some kernels lack nft_queue.
func queueTarget(queue uint16) expr.Any {
	// struct xt_NFQ_info_v3: the queue number, one queue, and the bypass flag, so that a dead process does not block traffic.
	info := make([]byte, 8)
	binary.NativeEndian.PutUint16(info[0:], queue)
	binary.NativeEndian.PutUint16(info[2:], 1)
	binary.NativeEndian.PutUint16(info[4:], 1)
	unknown := xt.Unknown(info)
	return &expr.Target{Name: "NFQUEUE", Rev: 3, Info: &unknown}
}

func matchNetwork(network string, offset uint32) ([]expr.Any, error) {
	prefix, err := netip.ParsePrefix(network)
	if err != nil || !prefix.Addr().Is4() {
		return nil, fmt.Errorf("%q is not an IPv4 CIDR", network)
	}
	bits := binary.BigEndian.AppendUint32(nil, ^uint32(0)<<(32-prefix.Bits()))
	address := prefix.Masked().Addr().As4()
	return []expr.Any{
		&expr.Payload{DestRegister: register, Base: expr.PayloadBaseNetworkHeader, Offset: offset, Len: 4},
		&expr.Bitwise{SourceRegister: register, DestRegister: register, Len: 4, Mask: bits, Xor: make([]byte, 4)},
		&expr.Cmp{Op: expr.CmpOpEq, Register: register, Data: address[:]},
	}, nil
}

// eachNetns calls visit once for every network namespace in the containers.
func eachNetns(containers []string, visit func(at target, ns netns.NsHandle) error) error {
	processes, err := processesOf(containers)
	if err != nil {
		return err
	}
	var failed error
	for i, container := range containers {
		seen := map[string]bool{}
		for _, p := range nodeProcessesFirst(processes[i]) {
			link, err := os.Readlink(fmt.Sprintf("/proc/%d/ns/net", p.pid))
			if err != nil || seen[link] || p.leftContainer(container) {
				continue
			}
			ns, err := networkNamespaceOf(p.pid)
			if err != nil {
				continue // it has ended meanwhile
			}
			seen[link] = true
			failed = errors.Join(failed, visit(target{container, p.podUID()}, ns))
			ns.Close()
		}
	}
	return failed
}

// nodeProcessesFirst ensures that the node's namespace is attributed to the node, and not to a pod with hostNetwork.
func nodeProcessesFirst(processes []process) []process {
	var node, pods []process
	for _, p := range processes {
		if p.podUID() == "" {
			node = append(node, p)
		} else {
			pods = append(pods, p)
		}
	}
	return append(node, pods...)
}

// clearTraffic removes a fault's rules, qdiscs and delay processes. It also accepts a fault that was partly injected or
// is already gone.
func clearTraffic(tag string, containers []string) error {
	failed := eachNetns(containers, func(at target, ns netns.NsHandle) error {
		if err := clearTable(ns, tag); err != nil {
			return fmt.Errorf("%s: %w", at, err)
		}
		return nil
	})
	return errors.Join(failed, killFaultProcesses(tag, containers, "delay"))
}

// clearTable removes the tag's table. It also removes the qdisc, unless that belongs to another fault on the same node.
func clearTable(ns netns.NsHandle, tag string) error {
	conn, err := nftables.New(nftables.WithNetNSFd(int(ns)))
	if err != nil {
		return err
	}
	tables, err := conn.ListTablesOfFamily(nftables.TableFamilyIPv4)
	if err != nil {
		return err
	}
	for _, table := range tables {
		if table.Name != tableOf(tag) {
			continue
		}
		expressions, _, err := rulesOf(conn, table)
		if err != nil {
			return err
		}
		// Remove the qdisc first, because a repeated rollback needs the table to find it.
		if slices.ContainsFunc(expressions, classifies) {
			if err := removeQdisc(ns); err != nil {
				return err
			}
		}
		conn.DelTable(table)
		if err := conn.Flush(); err != nil && !errors.Is(err, unix.ENOENT) {
			return err
		}
	}
	return nil
}

func classifies(e expr.Any) bool {
	meta, ok := e.(*expr.Meta)
	return ok && meta.Key == expr.MetaKeyPRIORITY
}

// rulesOf returns the expressions of all rules of a table, and the number of rules.
func rulesOf(conn *nftables.Conn, table *nftables.Table) (expressions []expr.Any, count int, err error) {
	for _, hook := range []string{"in", "out"} {
		rules, err := conn.GetRules(table, &nftables.Chain{Name: strings.ToUpper(marker) + "-" + hook, Table: table})
		if err != nil && !errors.Is(err, unix.ENOENT) {
			return nil, 0, err
		}
		count += len(rules)
		for _, r := range rules {
			expressions = append(expressions, r.Exprs...)
		}
	}
	return expressions, count, nil
}

func listTraffic(containers []string, lines *json.Encoder) error {
	return eachNetns(containers, func(at target, ns netns.NsHandle) error {
		conn, err := nftables.New(nftables.WithNetNSFd(int(ns)))
		if err != nil {
			return err
		}
		tables, err := conn.ListTablesOfFamily(nftables.TableFamilyIPv4)
		if err != nil {
			return fmt.Errorf("%s: %w", at, err)
		}
		for _, table := range tables {
			tag, ours := strings.CutPrefix(table.Name, marker+"-")
			if !ours {
				continue
			}
			counts := trafficCounts{target: at, Tag: tag}
			if counts.Shaped, err = hasQdisc(ns); err != nil {
				return err
			}
			expressions, rules, err := rulesOf(conn, table)
			if err != nil {
				return fmt.Errorf("%s: %w", at, err)
			}
			counts.Rules = rules
			for _, e := range expressions {
				if counter, ok := e.(*expr.Counter); ok {
					counts.Packets += counter.Packets
					counts.Bytes += counter.Bytes
				}
			}
			if err := lines.Encode(counts); err != nil {
				return err
			}
		}
		return nil
	})
}

// awaitQueue waits until the delay process has bound the queue. Packets would bypass it until then.
func awaitQueue(at target, queue uint16) error {
	processes, err := at.processes()
	if err != nil {
		return err
	}
	// A stress process is in the target's cgroup, but in the host's network namespace.
	processes = slices.DeleteFunc(processes, process.isNetops)
	for end := time.Now().Add(3 * time.Second); time.Now().Before(end); time.Sleep(5 * time.Millisecond) {
		for _, p := range processes {
			listening, err := os.ReadFile(fmt.Sprintf("/proc/%d/net/netfilter/nfnetlink_queue", p.pid))
			if err != nil {
				continue
			}
			for line := range strings.SplitSeq(string(listening), "\n") {
				if fields := strings.Fields(line); len(fields) > 0 && fields[0] == strconv.Itoa(int(queue)) {
					return nil
				}
			}
			break
		}
	}
	return fmt.Errorf("%s: no process has bound queue %d; latency needs the kernel modules nfnetlink_queue and xt_NFQUEUE", at, queue)
}
