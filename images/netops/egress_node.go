package main

import (
	"encoding/binary"
	"errors"
	"fmt"
	"net/netip"
	"slices"
	"time"

	"github.com/mdlayher/netlink"
	route "github.com/vishvananda/netlink"
	"golang.org/x/sys/unix"
)

// Constants from linux/netfilter/nfnetlink_queue.h.
const (
	messageVerdict   = 1
	attributeMark    = 3
	attributePayload = 10
	copyPacket       = 2
)

// sourceLifetime is how long the sender of an address or port is assumed to be the same. A search takes milliseconds, and a pod can
// retry in a tight loop.
const sourceLifetime = 5 * time.Second

// packet is the part of an IPv4 packet that the egress filter reads. Ports are 0 for a protocol that has none.
type packet struct {
	protocol byte
	from, to netip.AddrPort
	// opens is false for a TCP segment of a connection that the node has forgotten.
	opens bool
	// message is the payload. For TCP, it lacks the length that precedes a DNS message.
	message []byte
}

func parsePacket(data []byte) (packet, bool) {
	if len(data) < 20 {
		return packet{}, false
	}
	p := packet{protocol: data[9], opens: true}
	var fromPort, toPort uint16
	switch body := data[min(len(data), int(data[0]&0xf)*4):]; {
	case p.protocol == unix.IPPROTO_UDP && len(body) >= 8:
		fromPort, toPort, p.message = binary.BigEndian.Uint16(body), binary.BigEndian.Uint16(body[2:]), body[8:]
	case p.protocol == unix.IPPROTO_TCP && len(body) >= 20:
		const syn = 0x02
		fromPort, toPort = binary.BigEndian.Uint16(body), binary.BigEndian.Uint16(body[2:])
		p.opens, p.message = body[13]&syn != 0, body[min(len(body), int(body[12]>>4)*4+2):]
	}
	p.from = netip.AddrPortFrom(netip.AddrFrom4([4]byte(data[sourceOffset:])), fromPort)
	p.to = netip.AddrPortFrom(netip.AddrFrom4([4]byte(data[destinationOffset:])), toPort)
	return p, true
}

// nodeFilter decides on the connections that leave one running node.
type nodeFilter struct {
	nodeSources
	policy    *egressPolicy
	namespace string
	queue     *netlink.Conn
	// known holds the recent senders, all of which are forgotten at expiry.
	known  map[sender]source
	expiry time.Time
}

// sender identifies a pod by its address, or a socket of the node by its protocol and port.
type sender struct {
	protocol byte
	from     netip.AddrPort
}

// attachFilter closes a node, and lets allowed connections pass until the filter's queue is closed.
func attachFilter(node nodeSources, policy *egressPolicy) (*nodeFilter, error) {
	inside, err := networkNamespaceOf(node.pid)
	if err != nil {
		return nil, err
	}
	defer inside.Close()
	queue, err := netlink.Dial(unix.NETLINK_NETFILTER, &netlink.Config{NetNS: int(inside)})
	if err != nil {
		return nil, err
	}
	err = errors.Join(queue.SetOption(netlink.NoENOBUFS, true), bindQueue(queue, egressQueue, copyPacket),
		inNetns(inside, func() error { return errors.Join(closeEgress(), queueEgress()) }))
	if err != nil {
		queue.Close()
		return nil, fmt.Errorf("%s: the egress filter needs the kernel modules nf_tables, nfnetlink_queue, and xt_NFQUEUE or nft_queue: %w",
			target{Container: node.container}, err)
	}
	filter := &nodeFilter{nodeSources: node, policy: policy, namespace: netnsLink(node.pid), queue: queue}
	go filter.serve()
	return filter, nil
}

// running is false once the node is off.
func (f *nodeFilter) running() bool { return netnsLink(f.pid) == f.namespace }

func (f *nodeFilter) serve() {
	// Packets would wait for ever in a queue that nothing reads.
	defer f.queue.Close()
	for {
		messages, err := f.queue.Receive()
		// The kernel answers a verdict with an error if the packet is gone. Any other error means that the queue was closed.
		if errno := unix.Errno(0); err != nil && (!errors.As(err, &errno) || errno == unix.EBADF) {
			return
		}
		for _, message := range messages {
			if message.Header.Type == queueSubsystem<<8|messagePacket && len(message.Data) > 4 {
				f.answer(message.Data[4:])
			}
		}
	}
}

// answer always accepts a packet. The rules of closeEgress reject it afterwards, unless it has the mark.
func (f *nodeFilter) answer(encoded []byte) {
	attributes, _ := netlink.UnmarshalAttributes(encoded)
	values := map[uint16][]byte{attributeMark: make([]byte, 4)}
	for _, attribute := range attributes {
		values[attribute.Type] = attribute.Data
	}
	header := values[attributePacketHeader] // the id, the link protocol and the hook
	if len(header) < 7 {
		return
	}
	mark := binary.BigEndian.Uint32(values[attributeMark])
	if p, ok := parsePacket(values[attributePayload]); ok && header[6] == unix.NF_INET_POST_ROUTING {
		f.policy.learn(p.message)
	} else if ok && f.admits(p, header[6] == unix.NF_INET_LOCAL_OUT) {
		mark |= allowedMark
	}
	verdict, err := queueMessage(messageVerdict, egressQueue, []netlink.Attribute{
		{Type: attributeVerdictHeader, Data: append(binary.BigEndian.AppendUint32(nil, verdictAccept), header[:4]...)},
		{Type: attributeMark, Data: binary.BigEndian.AppendUint32(nil, mark)},
	})
	if err == nil {
		_, _ = f.queue.Send(verdict)
	}
}

// admits records the packet's destination if it returns false. A local packet comes from the node's own network namespace.
func (f *nodeFilter) admits(p packet, local bool) bool {
	query := p.to.Port() == dnsPort
	if f.policy.allows(p.to) || query && slices.Contains(f.nameServers(), p.to.Addr()) {
		return true
	}
	// Just after a boot, the node has no routes to the pods of other nodes.
	if !p.opens || netip.MustParsePrefix(podCIDR).Contains(p.to.Addr()) {
		return false
	}
	from := f.sourceOf(p, local)
	// Docker's resolver forwards queries from the node's network namespace.
	if from.pullsImages || query && local && from.Pod == "" {
		return true
	}
	f.policy.reject(from, p.to)
	return false
}

func (f *nodeFilter) sourceOf(p packet, local bool) source {
	if time.Now().After(f.expiry) {
		f.known, f.expiry = map[sender]source{}, time.Now().Add(sourceLifetime)
	}
	key := sender{from: netip.AddrPortFrom(p.from.Addr(), 0)}
	if local {
		key = sender{p.protocol, p.from}
	}
	from, known := f.known[key]
	switch {
	case known:
	case local:
		from = f.ofSocket(p.protocol, p.from.Port())
	default:
		from = f.ofAddress(p.from.Addr())
	}
	// A pod could get the port next, so a permission is never remembered.
	if !local || from.Pod != "" {
		f.known[key] = from
	}
	return from
}

// revoke makes the node forget its outside connections to some destinations. Their next packets count as new, and are rejected.
func (f *nodeFilter) revoke(revoked func(netip.AddrPort) bool) error {
	inside, err := networkNamespaceOf(f.pid)
	if err != nil {
		return err
	}
	defer inside.Close()
	return inNetns(inside, func() error {
		gateway, err := defaultGateway()
		if err != nil {
			return err
		}
		_, err = retryDump(func() (uint, error) {
			return route.ConntrackDeleteFilters(route.ConntrackTable, unix.AF_INET, flowsTo(func(to netip.AddrPort) bool {
				if !revoked(to) {
					return false
				}
				// An allowance such as 0.0.0.0/0 also covers addresses in the testbed.
				routes, _ := route.RouteGet(to.Addr().AsSlice())
				return gateway.Equal(to.Addr().AsSlice()) || len(routes) > 0 && gateway.Equal(routes[0].Gw)
			}))
		})
		return err
	})
}

// flowsTo selects connections by the peer that answers, also behind a Service.
type flowsTo func(netip.AddrPort) bool

func (matches flowsTo) MatchConntrackFlow(flow *route.ConntrackFlow) bool {
	address, _ := netip.AddrFromSlice(flow.Reverse.SrcIP)
	return matches(netip.AddrPortFrom(address.Unmap(), flow.Reverse.SrcPort))
}
