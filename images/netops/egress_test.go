package main

import (
	"errors"
	"net"
	"net/netip"
	"os/exec"
	"runtime"
	"slices"
	"syscall"
	"testing"
	"time"

	"github.com/vishvananda/netlink"
	"github.com/vishvananda/netns"
	"golang.org/x/net/dns/dnsmessage"
)

func dnsResponse(t *testing.T, name, address string) []byte {
	t.Helper()
	asked, alias := dnsmessage.MustNewName(name), dnsmessage.MustNewName("alias.test.")
	message := dnsmessage.Message{
		Response:  true,
		Questions: []dnsmessage.Question{{Name: asked, Type: dnsmessage.TypeA, Class: dnsmessage.ClassINET}},
		Answers: []dnsmessage.Resource{
			{Header: dnsmessage.ResourceHeader{Name: asked, Class: dnsmessage.ClassINET}, Body: &dnsmessage.CNAMEResource{CNAME: alias}},
			{Header: dnsmessage.ResourceHeader{Name: alias, Class: dnsmessage.ClassINET}, Body: &dnsmessage.AResource{A: netip.MustParseAddr(address).As4()}},
		},
	}
	packed, err := message.Pack()
	if err != nil {
		t.Fatal(err)
	}
	return packed
}

func TestAnAllowanceCoversItsNameOrNetworkAndItsPort(t *testing.T) {
	policy := newEgressPolicy()
	policy.allow([]allowance{{Name: "db.test", Port: 5432}, {Network: netip.MustParsePrefix("198.18.1.0/24")}})
	policy.learn(dnsResponse(t, "DB.test.", "198.18.0.1"))
	policy.learn(dnsResponse(t, "db.test.other.test.", "198.18.0.2"))
	for to, allowed := range map[string]bool{
		"198.18.0.1:5432": true, "198.18.0.1:5433": false, "198.18.0.2:5432": false, "198.18.1.9:1": true, "198.18.2.9:1": false,
	} {
		if policy.allows(netip.MustParseAddrPort(to)) != allowed {
			t.Errorf("%s: want allowed %t", to, allowed)
		}
	}
}

func TestTruncatedInputIsIgnored(t *testing.T) {
	response := dnsResponse(t, "db.test.", "198.18.0.1")
	policy := newEgressPolicy()
	for length := range len(response) {
		policy.learn(response[:length])
	}
	if len(policy.names) > 0 {
		t.Errorf("learned %v", policy.names)
	}
	for _, protocol := range []byte{syscall.IPPROTO_TCP, syscall.IPPROTO_UDP} {
		data := slices.Repeat([]byte{0xff}, 130)
		data[9] = protocol
		for length := range data {
			parsePacket(data[:length])
		}
	}
}

func TestAScanFillsNoMemory(t *testing.T) {
	policy := newEgressPolicy()
	address := netip.MustParseAddr("198.18.0.0")
	for range 2 * maxNamedAddresses {
		address = address.Next()
		policy.remember(address, "scan.test")
		policy.reject(source{}, netip.AddrPortFrom(address, 80))
	}
	if len(policy.names) > maxNamedAddresses || len(policy.rejections()) != maxRejections {
		t.Errorf("%d names, %d rejections", len(policy.names), len(policy.rejections()))
	}
}

// egressWorld is a node and its gateway, each in a new network namespace. The gateway listens on port 8000.
type egressWorld struct {
	*testing.T
	host, node netns.NsHandle
	// pid is a process in the node's namespace.
	pid int
}

func newEgressWorld(t *testing.T) egressWorld {
	w := egressWorld{T: t}
	created := make(chan error)
	process := exec.Command("sleep", "60")
	go func() {
		runtime.LockOSThread() // the thread ends with this goroutine
		var first, second error
		w.host, first = netns.New()
		w.node, second = netns.New()
		if err := errors.Join(first, second); err != nil {
			created <- err
			return
		}
		created <- process.Start()
	}()
	if err := <-created; errors.Is(err, syscall.EPERM) {
		t.Skip("creating network namespaces needs root")
	} else if err != nil {
		t.Fatal(err)
	}
	w.pid = process.Process.Pid
	t.Cleanup(func() { process.Process.Kill(); process.Wait(); w.host.Close(); w.node.Close() })
	up := func(name, cidr string) error {
		link, err := netlink.LinkByName(name)
		if err != nil {
			return err
		}
		address, _ := netlink.ParseAddr(cidr)
		return errors.Join(netlink.AddrReplace(link, address), netlink.LinkSetUp(link))
	}
	w.in(w.host, func() error {
		pair := &netlink.Veth{LinkAttrs: netlink.NewLinkAttrs(), PeerName: "eth0", PeerNamespace: netlink.NsFd(w.node)}
		pair.Name = "vethtest"
		return errors.Join(netlink.LinkAdd(pair), up("vethtest", "198.18.0.1/24"), up("vethtest", "198.18.0.3/24"), up("vethtest", "198.18.9.9/32"))
	})
	w.in(w.node, func() error {
		return errors.Join(up("lo", "127.0.0.1/8"), up("eth0", "198.18.0.2/24"), netlink.RouteAdd(&netlink.Route{Gw: net.ParseIP("198.18.0.1")}))
	})
	w.listen(w.host)
	if err := inNetns(w.node, closeEgress); errors.Is(err, syscall.EPROTONOSUPPORT) {
		t.Skip("the kernel lacks nftables")
	} else if err != nil {
		t.Fatal(err)
	}
	return w
}

func (w egressWorld) in(namespace netns.NsHandle, action func() error) {
	w.Helper()
	if err := inNetns(namespace, action); err != nil {
		w.Fatal(err)
	}
}

func (w egressWorld) listen(namespace netns.NsHandle) {
	w.in(namespace, func() error {
		listener, err := net.Listen("tcp4", ":8000")
		if err == nil {
			w.Cleanup(func() { listener.Close() })
		}
		return err
	})
}

// connect returns nil if the connection is refused.
func (w egressWorld) connect(from netns.NsHandle, host string) (conn net.Conn) {
	w.Helper()
	w.in(from, func() (err error) {
		if conn, err = net.DialTimeout("tcp4", host+":8000", time.Minute); err == nil {
			w.Cleanup(func() { conn.Close() })
		} else if errors.Is(err, syscall.ECONNREFUSED) {
			return nil
		}
		return err
	})
	return conn
}

func (w egressWorld) attach(policy *egressPolicy) *nodeFilter {
	filter, err := attachFilter(nodeSources{"0123456789abcdef", w.pid}, policy)
	if err != nil {
		w.Fatal(err)
	}
	w.Cleanup(func() { filter.queue.Close() })
	return filter
}

func TestANodeWithoutAFilterIsClosedButReplies(t *testing.T) {
	w := newEgressWorld(t)
	w.listen(w.node)
	if w.connect(w.node, "198.18.0.1") != nil || w.connect(w.node, "198.18.9.9") != nil {
		t.Error("reached the host or an address behind it")
	}
	if w.connect(w.node, "198.18.0.3") == nil || w.connect(w.host, "198.18.0.2") == nil {
		t.Error("a neighbour or a client was refused")
	}
}

func TestTheFilterNamesADestinationAndAllowsItByThatName(t *testing.T) {
	w := newEgressWorld(t)
	policy := newEgressPolicy()
	filter := w.attach(policy)
	// The node's own resolver answers a query.
	w.in(w.node, func() error {
		server, err := net.ListenPacket("udp4", "127.0.0.1:53")
		if err != nil {
			return err
		}
		defer server.Close()
		client, err := net.Dial("udp4", "127.0.0.1:53")
		if err != nil {
			return err
		}
		defer client.Close()
		client.SetDeadline(time.Now().Add(time.Minute))
		_, asked := client.Write([]byte("query"))
		_, answered := server.WriteTo(dnsResponse(t, "db.test.", "198.18.9.9"), client.LocalAddr())
		_, read := client.Read(make([]byte, 512))
		return errors.Join(asked, answered, read)
	})

	if w.connect(w.node, "198.18.9.9") != nil {
		t.Fatal("reached a destination that is not allowed")
	}
	if got := policy.rejections(); len(got) != 1 || got[0].Name != "db.test" || got[0].Port != 8000 {
		t.Errorf("rejected %v", got)
	}
	policy.allow([]allowance{{Name: "db.test"}})
	if w.connect(w.node, "198.18.9.9") == nil || w.connect(w.node, "198.18.0.1") != nil {
		t.Error("the allowance does not apply to its name alone")
	}
	filter.queue.Close()
	if w.connect(w.node, "198.18.9.9") != nil {
		t.Error("the node stayed open after its filter ended")
	}
}

func TestARevokedAllowanceEndsOpenConnections(t *testing.T) {
	w := newEgressWorld(t)
	filter := egressFilter{policy: newEgressPolicy()}
	filter.nodes = map[string]*nodeFilter{"node": w.attach(filter.policy)}
	filter.policy.allow([]allowance{{Network: netip.MustParsePrefix("0.0.0.0/0")}})
	open := w.connect(w.node, "198.18.9.9")
	if err := filter.allow(nil); open == nil || err != nil {
		t.Fatal(open, err)
	}
	open.SetDeadline(time.Now().Add(time.Minute))
	open.Write([]byte("write"))
	if _, err := open.Read(make([]byte, 1)); !errors.Is(err, syscall.ECONNRESET) {
		t.Errorf("got %v, want a reset", err)
	}
}
