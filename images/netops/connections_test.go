package main

import (
	"net"
	"slices"
	"testing"

	"github.com/vishvananda/netlink"
)

func TestConnectionsNameThePodBehindAServiceOnce(t *testing.T) {
	flow := func(from string, fromPort uint16, asked, answered string) *netlink.ConntrackFlow {
		return &netlink.ConntrackFlow{
			Forward: netlink.IPTuple{SrcIP: net.ParseIP(from), SrcPort: fromPort, DstIP: net.ParseIP(asked), DstPort: 80},
			Reverse: netlink.IPTuple{SrcIP: net.ParseIP(answered), SrcPort: 8080, DstIP: net.ParseIP(from), DstPort: fromPort},
		}
	}
	got := distinctConnections("node", []*netlink.ConntrackFlow{
		flow("10.42.1.2", 40000, "10.43.0.9", "10.42.2.7"),
		flow("10.42.1.2", 40001, "10.43.0.9", "10.42.2.7"),
		flow("127.0.0.1", 40002, "127.0.0.1", "127.0.0.1"),
		flow("10.42.1.2", 40003, "10.43.0.9", "10.42.3.4"),
	})
	want := []connection{{"node", "10.42.1.2", "10.42.2.7", 8080}, {"node", "10.42.1.2", "10.42.3.4", 8080}}
	if !slices.Equal(got, want) {
		t.Errorf("got %+v", got)
	}
}
