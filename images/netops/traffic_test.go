package main

import (
	"encoding/binary"
	"errors"
	"runtime"
	"strings"
	"syscall"
	"testing"

	"github.com/google/nftables"
	"github.com/google/nftables/expr"
	"github.com/vishvananda/netlink"
	"github.com/vishvananda/netns"
)

// newTestNetns creates a network namespace for the test.
func newTestNetns(t *testing.T) netns.NsHandle {
	t.Helper()
	runtime.LockOSThread()
	origin, err := netns.Get()
	if err != nil {
		t.Fatal(err)
	}
	ns, err := netns.New()
	if errors.Is(err, syscall.EPERM) {
		t.Skip("creating network namespaces needs root")
	}
	if err != nil {
		t.Fatal(err)
	}
	if err := netns.Set(origin); err != nil {
		t.Fatal(err)
	}
	runtime.UnlockOSThread()
	t.Cleanup(func() { origin.Close(); ns.Close() })
	return ns
}

func TestTheKernelAcceptsEveryActionAndDeletesRulesWithTheirTable(t *testing.T) {
	ns := newTestNetns(t)
	conn, err := nftables.New(nftables.WithNetNSFd(int(ns)))
	if err != nil {
		t.Fatal(err)
	}
	wanted := []rule{
		{Hook: "in", From: "10.1.0.0/16", Action: "drop"},
		{Hook: "out", To: "10.2.0.0/24", Protocol: "udp", Port: 53, Action: "lose", PerTenThousand: 2500},
		{Hook: "out", To: "10.3.0.1/32", Action: "queue", Queue: 7},
		{Hook: "out", From: "10.4.0.0/24", To: "10.5.0.0/24", Action: "classify"},
	}
	if err := addRules(conn, "abcd", wanted); err != nil {
		t.Fatal(err)
	}
	if err := conn.Flush(); err != nil {
		t.Fatal(err)
	}
	tables, err := conn.ListTablesOfFamily(nftables.TableFamilyIPv4)
	if err != nil || len(tables) != 1 || tables[0].Name != "aeterna-chaos-abcd" {
		t.Fatalf("got %v, %v", tables, err)
	}
	rules := 0
	for _, hook := range []string{"in", "out"} {
		found, err := conn.GetRules(tables[0], &nftables.Chain{Name: "AETERNA-CHAOS-" + hook, Table: tables[0]})
		if err != nil {
			t.Fatal(err)
		}
		rules += len(found)
	}
	if rules != len(wanted) {
		t.Errorf("got %d rules, want %d", rules, len(wanted))
	}
	conn.DelTable(tables[0])
	if err := conn.Flush(); err != nil {
		t.Fatal(err)
	}
	if left, err := conn.ListTablesOfFamily(nftables.TableFamilyIPv4); err != nil || len(left) != 0 {
		t.Errorf("left %v, %v", left, err)
	}
}

func TestOnlyTheFaultThatShapesTrafficRemovesTheQueueingDiscipline(t *testing.T) {
	ns := newTestNetns(t)
	links, err := netlink.NewHandleAt(ns)
	if err != nil {
		t.Fatal(err)
	}
	defer links.Close()
	conn, err := nftables.New(nftables.WithNetNSFd(int(ns)))
	if err != nil {
		t.Fatal(err)
	}
	if err := errors.Join(
		links.LinkAdd(&netlink.Veth{Name: "eth0", PeerName: "peer"}),
		addRules(conn, "slow", []rule{{Hook: "out", To: "10.5.0.0/24", Action: "classify"}}),
		addRules(conn, "deaf", []rule{{Hook: "in", Protocol: "udp", Port: 53, Action: "drop"}}),
		conn.Flush(),
		(&bandwidthLimit{KilobitsPerSecond: 100}).set(ns),
	); err != nil {
		t.Fatal(err)
	}
	for _, tag := range []string{"deaf", "slow"} {
		if err := clearTable(ns, tag); err != nil {
			t.Fatal(err)
		}
		if stays, err := hasQdisc(ns); err != nil || stays != (tag == "deaf") {
			t.Errorf("after clearing %s: shaped is %v, %v", tag, stays, err)
		}
	}
}

func TestANetworkIsMatchedByItsPrefix(t *testing.T) {
	got, err := matchNetwork("10.42.7.9/24", 12)
	if err != nil {
		t.Fatal(err)
	}
	mask := got[1].(*expr.Bitwise).Mask
	network := got[2].(*expr.Cmp).Data
	if binary.BigEndian.Uint32(mask) != 0xffffff00 || network[2] != 7 || network[3] != 0 {
		t.Errorf("got mask %v and network %v", mask, network)
	}
}

func TestInvalidRulesAreRejected(t *testing.T) {
	for _, c := range []struct {
		rule   rule
		reason string
	}{
		{rule{Hook: "out", Action: "bend"}, `"bend" is not one of`},
		{rule{Hook: "out", To: "10.0.0.0/33", Action: "drop"}, "is not an IPv4 CIDR"},
		{rule{Hook: "out", To: "fd00::/8", Action: "drop"}, "is not an IPv4 CIDR"},
		{rule{Hook: "out", Protocol: "icmp", Action: "drop"}, "is not a supported protocol"},
		{rule{Hook: "out", Action: "lose"}, "out of range"},
		{rule{Hook: "out", Action: "lose", PerTenThousand: 10_001}, "out of range"},
	} {
		if _, err := c.rule.expressions(); err == nil || !strings.Contains(err.Error(), c.reason) {
			t.Errorf("%+v: got %v, want %q", c.rule, err, c.reason)
		}
	}
}

func TestANodesProcessesComeBeforeThoseOfItsPods(t *testing.T) {
	pod := process{pid: 10000, cgroups: map[string]string{"": podContainerCgroup(someNode)}}
	node := process{pid: 9999, cgroups: map[string]string{"": initCgroup(someNode)}}
	if got := nodeProcessesFirst([]process{pod, node}); len(got) != 2 || got[0].pid != node.pid {
		t.Errorf("got %v", got)
	}
}
