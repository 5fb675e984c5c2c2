package main

import (
	"errors"
	"fmt"

	"github.com/vishvananda/netlink"
	"github.com/vishvananda/netns"
	"golang.org/x/sys/unix"
)

// The major number identifies the qdiscs that netops created.
const (
	qdiscMajor   = 0xae7e
	defaultClass = qdiscMajor<<16 | 1
	shapedClass  = qdiscMajor<<16 | 2
	// Unshaped traffic uses a class with 10 Gbit/s, which a testbed does not reach.
	defaultRate = 10_000_000_000 / 8
)

// bandwidthLimit is an HTB qdisc on eth0. It limits the outgoing packets that a classify rule puts into shapedClass.
type bandwidthLimit struct {
	KilobitsPerSecond uint64 `json:"kilobits_per_second,omitempty"`
}

func (s *bandwidthLimit) set(ns netns.NsHandle) error {
	handle, link, err := openEth0(ns)
	if err != nil {
		return err
	}
	defer handle.Close()
	index := link.Attrs().Index
	root := netlink.NewHtb(netlink.QdiscAttrs{LinkIndex: index, Handle: netlink.MakeHandle(qdiscMajor, 0), Parent: netlink.HANDLE_ROOT})
	root.Defcls = 1
	if err := handle.QdiscReplace(root); err != nil {
		return fmt.Errorf("htb: %w", err)
	}
	rate := s.KilobitsPerSecond * 1000 / 8
	for class, bytesPerSecond := range map[uint32]uint64{defaultClass: defaultRate, shapedClass: rate} {
		attributes := netlink.ClassAttrs{LinkIndex: index, Parent: netlink.MakeHandle(qdiscMajor, 0), Handle: class}
		if err := handle.ClassReplace(netlink.NewHtbClass(attributes, netlink.HtbClassAttrs{Rate: bytesPerSecond * 8})); err != nil {
			return fmt.Errorf("htb class: %w", err)
		}
	}
	return nil
}

func openEth0(ns netns.NsHandle) (*netlink.Handle, netlink.Link, error) {
	handle, err := netlink.NewHandleAt(ns, unix.NETLINK_ROUTE)
	if err != nil {
		return nil, nil, err
	}
	link, err := handle.LinkByName(nodeInterface)
	if err != nil {
		handle.Close()
		return nil, nil, err
	}
	return handle, link, nil
}

func findQdisc(handle *netlink.Handle, link netlink.Link) (netlink.Qdisc, error) {
	all, err := handle.QdiscList(link)
	if err != nil {
		return nil, err
	}
	for _, one := range all {
		if major, _ := netlink.MajorMinor(one.Attrs().Handle); major == qdiscMajor && one.Attrs().Parent == netlink.HANDLE_ROOT {
			return one, nil
		}
	}
	return nil, nil
}

func hasQdisc(ns netns.NsHandle) (bool, error) {
	handle, link, err := openEth0(ns)
	if err != nil {
		return false, nil // the namespace has no eth0
	}
	defer handle.Close()
	found, err := findQdisc(handle, link)
	return found != nil, err
}

// removeQdisc deletes only a qdisc that netops created. The kernel then restores the interface's default.
func removeQdisc(ns netns.NsHandle) error {
	handle, link, err := openEth0(ns)
	if err != nil {
		return nil // without eth0 there is no qdisc to remove
	}
	defer handle.Close()
	found, err := findQdisc(handle, link)
	if err != nil || found == nil {
		return err
	}
	if err := handle.QdiscDel(found); err != nil && !errors.Is(err, unix.ENOENT) {
		return err
	}
	return nil
}
