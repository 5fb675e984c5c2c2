package main

import (
	"context"
	"net"
	"os"
	"testing"
	"time"

	"github.com/vishvananda/netlink"
)

// newLoneNode has the address 198.51.100.1 in its own namespace, and no neighbour. Its ARP requests fail within 30 ms.
func newLoneNode(t *testing.T) *vethPair {
	t.Helper()
	must := func(err error) {
		t.Helper()
		if err != nil {
			t.Fatal(err)
		}
	}
	node := newTestVethPair(t)
	link, err := node.container.LinkByName(nodeInterface)
	must(err)
	address, err := netlink.ParseAddr("198.51.100.1/24")
	must(err)
	must(node.container.AddrAdd(link, address))
	must(node.container.LinkSetUp(&netlink.Device{Name: "lo"}))
	must(inNetns(node.namespace, func() error {
		return os.WriteFile("/proc/sys/net/ipv4/neigh/eth0/retrans_time_ms", []byte("10"), 0)
	}))
	return node
}

func TestALostNeighbourIsSilentOnlyIfARPNeverFails(t *testing.T) {
	node, lost := newLoneNode(t), attempt{To: "198.51.100.2:1"}
	if got := lost.try(node.namespace, time.Minute).Outcome; got != unreachable {
		t.Errorf("by default: got %s", got)
	}
	if err := inNetns(node.namespace, keepNeighbours); err != nil {
		t.Fatal(err)
	}
	if got := lost.try(node.namespace, 500*time.Millisecond).Outcome; got != timedOut {
		t.Errorf("with endless requests: got %s", got)
	}
}

func TestAHeldConnectionReportsHowItEnded(t *testing.T) {
	node, server := newLoneNode(t), attempt{To: "198.51.100.1:7000"}
	hold := func(then func()) outcome { return server.hold(context.Background(), node.namespace, time.Minute, then) }
	if got := hold(func() { t.Error("connected without a server") }); got != refused {
		t.Errorf("without a server: got %s", got)
	}
	var listener net.Listener
	if err := inNetns(node.namespace, func() (err error) {
		listener, err = net.Listen("tcp", server.To)
		return err
	}); err != nil {
		t.Fatal(err)
	}
	if got := hold(func() { accepted, _ := listener.Accept(); accepted.Close() }); got != closed {
		t.Errorf("after FIN: got %s", got)
	}
	if got := hold(func() { listener.Close() }); got != closed {
		t.Errorf("after RST: got %s", got)
	}
}
