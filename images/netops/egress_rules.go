package main

import (
	"encoding/binary"
	"errors"
	"net"
	"slices"

	"github.com/google/nftables"
	"github.com/google/nftables/expr"
	"github.com/vishvananda/netlink"
	"golang.org/x/sys/unix"
)

const (
	// podCIDR is the same on every testbed.
	podCIDR = "10.42.0.0/16"
	// allowedMark is the bit that the egress filter sets on a packet that may leave. kube-proxy and kube-router use lower bits.
	allowedMark = 1 << 24
	// egressQueue is below the queue numbers of faults.
	egressQueue  = 44_000
	sourceOffset = 12
	dnsPort      = 53
)

// outboundHooks see the packets of pods, and those of the node's own network namespace, which hostNetwork pods share.
var outboundHooks = map[string]*nftables.ChainHook{"forward": nftables.ChainHookForward, "output": nftables.ChainHookOutput}

// closeEgress rejects each new connection that leaves the testbed without allowedMark. Only the egress filter sets that mark, so a node
// is closed while no filter runs. It acts on the calling thread's network namespace, and is idempotent.
func closeEgress() error {
	leaves, err := matchLeaving()
	if err != nil {
		return err
	}
	conn, table, err := emptyTable("netops-egress")
	if err != nil {
		return err
	}
	unmarked := slices.Concat(leaves, matchBits(&expr.Meta{Key: expr.MetaKeyMARK, Register: register}, allowedMark, expr.CmpOpEq))
	for name, hook := range outboundHooks {
		// Linux retries for a second after an ICMP error, so TCP gets a reset.
		addChain(conn, table, name, hook, 3,
			slices.Concat(unmarked, []expr.Any{
				&expr.Meta{Key: expr.MetaKeyL4PROTO, Register: register}, equals(unix.IPPROTO_TCP), &expr.Reject{Type: unix.NFT_REJECT_TCP_RST}}),
			slices.Concat(unmarked, []expr.Any{&expr.Reject{Type: unix.NFT_REJECT_ICMP_UNREACH, Code: icmpPortUnreachable}}))
	}
	return conn.Flush()
}

// queueEgress sends those connections to the egress filter first. It also sends the DNS responses that do not come from a pod, so that
// the filter knows an address's name before any pod does. It acts on the calling thread's network namespace, and is idempotent.
func queueEgress() error {
	leaves, err := matchLeaving()
	if err != nil {
		return err
	}
	notFromPod, err := matchNetwork(podCIDR, sourceOffset)
	if err != nil {
		return err
	}
	notFromPod[len(notFromPod)-1].(*expr.Cmp).Op = expr.CmpOpNeq
	dnsResponse := slices.Concat([]expr.Any{
		&expr.Ct{Key: expr.CtKeyPROTODST, Register: register}, equals(0, dnsPort),
		&expr.Ct{Key: expr.CtKeyDIRECTION, Register: register}, equals(1)}, notFromPod)
	var failed error
	// Some kernels have only one of the two.
	for _, queue := range []expr.Any{queueTarget(egressQueue), &expr.Queue{Num: egressQueue, Flag: expr.QueueFlagBypass}} {
		conn, table, err := emptyTable("netops-egress-queue")
		if err != nil {
			return err
		}
		for name, hook := range outboundHooks {
			addChain(conn, table, name, hook, 2, append(slices.Clone(leaves), queue))
		}
		addChain(conn, table, "dns", nftables.ChainHookPostrouting, 2, append(slices.Clone(dnsResponse), queue))
		if err = conn.Flush(); err == nil {
			return nil
		}
		failed = errors.Join(failed, err)
	}
	return failed
}

// matchLeaving selects the first packets of a connection to or through the gateway, which is the host. Replies to the harness's clients
// are not new, and all other routes stay in the testbed.
func matchLeaving() ([]expr.Any, error) {
	gateway, err := defaultGateway()
	return append(matchBits(&expr.Ct{Key: expr.CtKeySTATE, Register: register}, expr.CtStateBitNEW, expr.CmpOpNeq),
		&expr.Rt{Key: expr.RtNexthop4, Register: register}, equals(gateway...)), err
}

func defaultGateway() (net.IP, error) {
	routes, err := retryDump(func() ([]netlink.Route, error) { return netlink.RouteList(nil, netlink.FAMILY_V4) })
	for _, route := range routes {
		if gateway := route.Gw.To4(); gateway != nil && (route.Dst == nil || route.Dst.IP.IsUnspecified()) {
			return gateway, nil
		}
	}
	return nil, errors.Join(errors.New("the node has no default route"), err)
}

// matchBits compares some bits of a loaded value with zero.
func matchBits(load expr.Any, bits uint32, op expr.CmpOp) []expr.Any {
	zero := make([]byte, 4)
	return []expr.Any{
		load,
		&expr.Bitwise{SourceRegister: register, DestRegister: register, Len: 4, Mask: binary.NativeEndian.AppendUint32(nil, bits), Xor: zero},
		&expr.Cmp{Op: op, Register: register, Data: zero},
	}
}

func equals(value ...byte) expr.Any {
	return &expr.Cmp{Op: expr.CmpOpEq, Register: register, Data: value}
}

// emptyTable begins a transaction that replaces a table's rules. The name must lack the marker, because the table is no residue of a fault.
func emptyTable(name string) (*nftables.Conn, *nftables.Table, error) {
	conn, err := nftables.New()
	if err != nil {
		return nil, nil, err
	}
	table := conn.AddTable(&nftables.Table{Family: nftables.TableFamilyIPv4, Name: name})
	conn.FlushTable(table)
	return conn, table, nil
}

// addChain adds a chain that runs after the filter rules of kube-proxy and of NetworkPolicies. A lower position runs earlier.
func addChain(conn *nftables.Conn, table *nftables.Table, name string, hook *nftables.ChainHook, position nftables.ChainPriority, rules ...[]expr.Any) {
	priority := new(*nftables.ChainPriorityFilter + position)
	chain := conn.AddChain(&nftables.Chain{Name: name, Table: table, Type: nftables.ChainTypeFilter, Hooknum: hook, Priority: priority})
	for _, rule := range rules {
		conn.AddRule(&nftables.Rule{Table: table, Chain: chain, Exprs: rule})
	}
}
