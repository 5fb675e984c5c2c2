package main

import (
	"fmt"
	"net"

	"github.com/vishvananda/netlink"
	"github.com/vishvananda/netns"
	"golang.org/x/sys/unix"
)

// nodeInterface connects a node to the testbed's network.
const nodeInterface = "eth0"

// vethPair connects a container to the host. Only the host end is switched. While that is down, the container keeps its
// addresses and routes but has no carrier, like a machine whose cable was pulled.
type vethPair struct {
	pid          int
	namespace    netns.NsHandle
	host         *netlink.Handle
	hostEnd      netlink.Link
	container    *netlink.Handle
	containerEnd string
}

// findVethPair opens the veth pair of a container's interface. Its netlink handle stays open until close, so that a
// later change takes a single message. The caller still owns the namespace handle.
func findVethPair(pid int, inside netns.NsHandle, host *netlink.Handle, interfaceName string) (*vethPair, error) {
	container, err := netlink.NewHandleAt(inside, unix.NETLINK_ROUTE)
	if err != nil {
		return nil, fmt.Errorf("pid %d: cannot enter its network namespace: %w", pid, err)
	}
	containerEnd, err := container.LinkByName(interfaceName)
	if err != nil {
		container.Close()
		return nil, fmt.Errorf("pid %d: interface %s: %w", pid, interfaceName, err)
	}
	hostEnd, err := hostPeer(containerEnd, int(inside), host)
	if err != nil {
		container.Close()
		return nil, fmt.Errorf("pid %d: interface %s has no veth peer in this namespace (is netops on the host's network?): %w", pid, interfaceName, err)
	}
	return &vethPair{pid: pid, namespace: inside, host: host, hostEnd: hostEnd, container: container, containerEnd: interfaceName}, nil
}

func hostPeer(containerEnd netlink.Link, inside int, host *netlink.Handle) (netlink.Link, error) {
	hostEnd, err := host.LinkByIndex(containerEnd.Attrs().ParentIndex)
	if err != nil {
		return nil, err
	}
	insideID, err := host.GetNetNsIdByFd(inside)
	if err != nil {
		return nil, err
	}
	return hostEnd, verifyPeers(containerEnd, hostEnd, insideID)
}

// verifyPeers checks that two links form one veth pair. Interface indexes are unique only within a namespace, so
// matching indexes are not enough. The host end must also have the container's netns id, or another container's link
// could be taken down.
func verifyPeers(containerEnd, hostEnd netlink.Link, insideID int) error {
	inside, outside := containerEnd.Attrs(), hostEnd.Attrs()
	switch {
	case containerEnd.Type() != "veth":
		return fmt.Errorf("it is a %s, not a veth", containerEnd.Type())
	case hostEnd.Type() != "veth":
		return fmt.Errorf("index %d is %s, a %s and not a veth", outside.Index, outside.Name, hostEnd.Type())
	case inside.ParentIndex != outside.Index || outside.ParentIndex != inside.Index:
		return fmt.Errorf("index %d is %s, whose peer is another interface (index %d, not %d)",
			outside.Index, outside.Name, outside.ParentIndex, inside.Index)
	case insideID < 0 || outside.NetNsID != insideID:
		return fmt.Errorf("index %d is %s, whose peer is in another container", outside.Index, outside.Name)
	}
	return nil
}

func (c *vethPair) set(wanted linkState) error {
	if wanted == up {
		return c.host.LinkSetUp(c.hostEnd)
	}
	return c.host.LinkSetDown(c.hostEnd)
}

// state reads the administrative state of the host end.
func (c *vethPair) state() (linkState, error) {
	link, err := c.host.LinkByIndex(c.hostEnd.Attrs().Index)
	if err != nil {
		return "", err
	}
	return linkStateOf(link.Attrs().Flags), nil
}

// carrier reports whether the container's end has a carrier. This confirms the change from the other side of the pair.
func (c *vethPair) carrier() (bool, error) {
	link, err := c.container.LinkByName(c.containerEnd)
	if err != nil {
		return false, err
	}
	return link.Attrs().RawFlags&unix.IFF_LOWER_UP != 0, nil
}

func (c *vethPair) close() { c.container.Close() }

type linkState string

const (
	up   linkState = "up"
	down linkState = "down"
)

func linkStateOf(flags net.Flags) linkState {
	if flags&net.FlagUp != 0 {
		return up
	}
	return down
}
