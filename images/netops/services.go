package main

import (
	"slices"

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
	conn, table, err := emptyTable("netops-services")
	if err != nil {
		return err
	}
	reject := slices.Concat(toService, []expr.Any{&expr.Reject{Type: unix.NFT_REJECT_ICMP_UNREACH, Code: icmpPortUnreachable}})
	for name, hook := range outboundHooks {
		addChain(conn, table, name, hook, 1, reject)
	}
	return conn.Flush()
}
