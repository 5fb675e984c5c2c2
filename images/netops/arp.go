package main

import (
	"encoding/binary"
	"errors"
	"io"
	"io/fs"
	"net"
	"os"

	"github.com/vishvananda/netlink"
	"golang.org/x/sys/unix"
)

// runARP makes address resolution on nodes retry for ever. Linux gives up after three requests and then tells every
// sender "no route to host". A cloud network answers ARP itself, so packets to a lost machine just disappear. The
// setting changes nothing while all nodes answer, so it has no rollback.
func runARP(args []string, _ io.Writer) error {
	containers, err := parseContainers("arp", args, nil)
	if err != nil {
		return err
	}
	var nodes []attempt
	for _, container := range containers {
		nodes = append(nodes, attempt{Container: container})
	}
	networks, err := openNamespaces(nodes)
	for _, ns := range networks {
		// A node that is off has no namespace.
		if ns.IsOpen() {
			err = errors.Join(err, inNetns(ns, keepNeighbours), ns.Close())
		}
	}
	return err
}

// keepNeighbours acts on the calling thread's network namespace. The requests are broadcast, because a node may boot
// with another MAC address.
func keepNeighbours() error {
	set := func(name, value string) error { return os.WriteFile("/proc/sys/net/ipv4/"+name, []byte(value), 0) }
	// Before Linux 5.16, an isolated node forgets its neighbours, and queues its latest packets instead.
	if err := set("conf/"+nodeInterface+"/arp_evict_nocarrier", "0"); err != nil && !errors.Is(err, fs.ErrNotExist) {
		return err
	}
	const endless = "1000000000"
	return errors.Join(
		set("neigh/"+nodeInterface+"/mcast_solicit", endless),
		set("neigh/"+nodeInterface+"/mcast_resolicit", endless))
}

// announce restores traffic as soon as the link is up. While it was down, both sides sent an ARP request once a second,
// and they would wait for the next one. So the container deletes its failed neighbour entries and sends a gratuitous
// ARP.
func (c *vethPair) announce() error {
	link, err := c.container.LinkByName(c.containerEnd)
	if err != nil {
		return err
	}
	neighbours, err := c.container.NeighList(link.Attrs().Index, unix.AF_INET)
	if err != nil {
		return err
	}
	for _, neighbour := range neighbours {
		if neighbour.State&(netlink.NUD_INCOMPLETE|netlink.NUD_FAILED) == 0 {
			continue
		}
		// The kernel may have deleted the entry meanwhile.
		if err := c.container.NeighDel(&neighbour); err != nil && !errors.Is(err, unix.ENOENT) {
			return err
		}
	}
	addresses, err := c.container.AddrList(link, unix.AF_INET)
	if err != nil {
		return err
	}
	done := make(chan error, 1)
	go func() { done <- c.broadcast(link.Attrs(), addresses) }()
	return <-done
}

// broadcast leaves its thread in the container's network namespace, so it must run in its own goroutine.
func (c *vethPair) broadcast(end *netlink.LinkAttrs, addresses []netlink.Addr) error {
	if err := enterNetns(c.namespace); err != nil {
		return err
	}
	// Protocol 0: this socket only sends.
	socket, err := unix.Socket(unix.AF_PACKET, unix.SOCK_RAW|unix.SOCK_CLOEXEC, 0)
	if err != nil {
		return err
	}
	defer unix.Close(socket)
	for _, address := range addresses {
		to := &unix.SockaddrLinklayer{Ifindex: end.Index, Protocol: unix.ETH_P_ARP, Halen: 6}
		if err := unix.Sendto(socket, arpAnnouncement(end.HardwareAddr, address.IP), 0, to); err != nil {
			return err
		}
	}
	return nil
}

// arpAnnouncement returns the Ethernet frame of a gratuitous ARP (RFC 5227): a request for the sender's own address.
func arpAnnouncement(hardware net.HardwareAddr, ip net.IP) []byte {
	const ethernet, ipv4, request = 1, unix.ETH_P_IP, 1
	frame := append([]byte{0xff, 0xff, 0xff, 0xff, 0xff, 0xff}, hardware...)
	for _, field := range []uint16{unix.ETH_P_ARP, ethernet, ipv4, 6<<8 | 4, request} {
		frame = binary.BigEndian.AppendUint16(frame, field)
	}
	frame = append(append(frame, hardware...), ip.To4()...)
	return append(append(frame, 0, 0, 0, 0, 0, 0), ip.To4()...)
}
