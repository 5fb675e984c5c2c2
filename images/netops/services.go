package main

import (
	"slices"

	"github.com/google/nftables"
	"github.com/google/nftables/expr"
	"golang.org/x/sys/unix"
)

const (
	// serviceCIDR is the same on every testbed.
	serviceCIDR         = "10.43.0.0/16"
	icmpPortUnreachable = 3
	destinationOffset   = 16
)

// rejectUnknownServices refuses packets for a Service address that kube-proxy has not translated, as happens right after a boot.
// They would leave by the default route, and conntrack would keep the connection there. It is idempotent.
func rejectUnknownServices() error {
	toService, err := matchNetwork(serviceCIDR, destinationOffset)
	if err != nil {
		return err
	}
	conn, err := nftables.New()
	if err != nil {
		return err
	}
	// The name lacks the marker, because this is no residue of a fault.
	table := conn.AddTable(&nftables.Table{Family: nftables.TableFamilyIPv4, Name: "netops-services"})
	conn.FlushTable(table)
	reject := slices.Concat(toService, []expr.Any{&expr.Reject{Type: unix.NFT_REJECT_ICMP_UNREACH, Code: icmpPortUnreachable}})
	// kube-proxy's own filter rules come first.
	priority := nftables.ChainPriorityRef(*nftables.ChainPriorityFilter + 1)
	for name, hook := range map[string]*nftables.ChainHook{"forward": nftables.ChainHookForward, "output": nftables.ChainHookOutput} {
		chain := conn.AddChain(&nftables.Chain{Name: name, Table: table, Type: nftables.ChainTypeFilter, Hooknum: hook, Priority: priority})
		conn.AddRule(&nftables.Rule{Table: table, Chain: chain, Exprs: reject})
	}
	return conn.Flush()
}
