package main

import (
	"encoding/binary"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"regexp"
	"strings"
	"unsafe"

	"github.com/vishvananda/netlink"
	"github.com/vishvananda/netlink/nl"
	"github.com/vishvananda/netns"
	"golang.org/x/sys/unix"
)

// defaultQdiscs are the qdiscs that the kernel assigns by itself.
var defaultQdiscs = map[string]bool{"noqueue": true, "pfifo_fast": true, "fq_codel": true, "fq": true, "mq": true}

// checkNamespaces inspects the network namespaces of a node and of its pods.
func checkNamespaces(node *nodeView, report func(kind, what string)) error {
	seen := map[string]bool{}
	for _, p := range append([]process{{pid: node.pid, command: "the node"}}, node.processes...) {
		link, err := os.Readlink(fmt.Sprintf("/proc/%d/ns/net", p.pid))
		if err != nil || seen[link] {
			continue // the process has exited, or its namespace was already checked
		}
		seen[link] = true
		where := p.command
		if p.pid != node.pid {
			where = fmt.Sprintf("the pod of %s (pid %d)", p.command, p.pid)
		}
		err = checkNamespace(p.pid, func(kind, what string) { report(kind, where+": "+what) })
		if err != nil && !errors.Is(err, fs.ErrNotExist) {
			return fmt.Errorf("the network of %s: %w", where, err)
		}
	}
	return nil
}

func checkNamespace(pid int, report func(kind, what string)) error {
	inside, err := netns.GetFromPath(fmt.Sprintf("/proc/%d/ns/net", pid))
	if err != nil {
		return err
	}
	defer inside.Close()
	done := make(chan error, 1)
	// The goroutine's thread stays in the namespace and is discarded afterwards.
	go func() {
		if err := enterNetns(inside); err != nil {
			done <- err
			return
		}
		done <- errors.Join(checkQdiscs(report), checkRoutes(report), checkNftables(report),
			checkLegacyTables(pid, "ip_tables_names", unix.IPPROTO_IP, report),
			checkLegacyTables(pid, "ip6_tables_names", unix.IPPROTO_IPV6, report))
	}()
	return <-done
}

// retryDump repeats a netlink dump that a concurrent change has interrupted. kube-proxy rewrites its rules every few
// seconds.
func retryDump[T any](list func() (T, error)) (T, error) {
	for attempt := 1; ; attempt++ {
		found, err := list()
		if !errors.Is(err, nl.ErrDumpInterrupted) || attempt == 10 {
			return found, err
		}
	}
}

func checkQdiscs(report func(kind, what string)) error {
	links, err := retryDump(netlink.LinkList)
	if err != nil {
		return err
	}
	names := map[int]string{}
	for _, link := range links {
		names[link.Attrs().Index] = link.Attrs().Name
	}
	queues, err := retryDump(func() ([]netlink.Qdisc, error) { return netlink.QdiscList(nil) })
	if err != nil {
		return err
	}
	for _, queue := range queues {
		if !defaultQdiscs[queue.Type()] {
			report("queue", fmt.Sprintf("%s %s on %s", queue.Type(), netlink.HandleStr(queue.Attrs().Handle), names[queue.Attrs().LinkIndex]))
		}
	}
	return nil
}

// checkRoutes finds routes that discard packets.
func checkRoutes(report func(kind, what string)) error {
	routes, err := retryDump(func() ([]netlink.Route, error) {
		return netlink.RouteListFiltered(netlink.FAMILY_V4, &netlink.Route{Table: unix.RT_TABLE_UNSPEC}, netlink.RT_FILTER_TABLE)
	})
	if err != nil {
		return err
	}
	for _, route := range routes {
		switch route.Type {
		case unix.RTN_BLACKHOLE, unix.RTN_UNREACHABLE, unix.RTN_PROHIBIT:
			report("route", fmt.Sprintf("%s to %s", routeTypes[route.Type], route.Dst))
		}
	}
	return nil
}

var routeTypes = map[int]string{unix.RTN_BLACKHOLE: "blackhole", unix.RTN_UNREACHABLE: "unreachable", unix.RTN_PROHIBIT: "prohibit"}

// NFT_MSG_GETTABLE, NFT_MSG_GETCHAIN and NFT_MSG_GETRULE from linux/netfilter/nf_tables.h.
const (
	getTable = 1
	getChain = 4
	getRule  = 7
)

// checkNftables searches nftables, including iptables-nft, for the marker. Names and comments are plain text in the
// netlink messages.
func checkNftables(report func(kind, what string)) error {
	for _, what := range []int{getTable, getChain, getRule} {
		messages, err := retryDump(func() ([][]byte, error) {
			request := nl.NewNetlinkRequest(unix.NFNL_SUBSYS_NFTABLES<<8|what, unix.NLM_F_DUMP)
			request.AddData(&nl.Nfgenmsg{NfgenFamily: unix.AF_UNSPEC})
			return request.Execute(unix.NETLINK_NETFILTER, 0)
		})
		if err != nil {
			if errors.Is(err, unix.EINVAL) || errors.Is(err, unix.EOPNOTSUPP) || errors.Is(err, unix.EPROTONOSUPPORT) {
				return nil // this kernel has none
			}
			return fmt.Errorf("nftables: %w", err)
		}
		for _, message := range messages {
			for _, found := range findMarkers(message) {
				report("filter", found)
			}
		}
	}
	return nil
}

// markerPattern matches the marker and the printable text after it. It ignores case, because chain names are in upper
// case.
var markerPattern = regexp.MustCompile("(?i)(?:" + marker + "[ -~]*)")

// findMarkers returns the strings in a message that begin with the marker.
func findMarkers(message []byte) []string {
	return markerPattern.FindAllString(string(message), -1)
}

// checkLegacyTables searches the existing tables of iptables-legacy. Querying any other table would create it.
func checkLegacyTables(pid int, names string, level int, report func(kind, what string)) error {
	tables, err := os.ReadFile(fmt.Sprintf("/proc/%d/net/%s", pid, names))
	if err != nil {
		return nil // this kernel has none
	}
	for table := range strings.FieldsSeq(string(tables)) {
		entries, err := readLegacyTable(level, table)
		if err != nil {
			return fmt.Errorf("table %s: %w", table, err)
		}
		for _, found := range findMarkers(entries) {
			report("filter", found)
		}
	}
	return nil
}

// The socket options IPT_SO_GET_INFO and IPT_SO_GET_ENTRIES, and the layout of their structs
// (linux/netfilter_ipv4/ip_tables.h).
const (
	getInfo       = 64
	getEntries    = 65
	tableNameSize = 32
	// name, valid hooks, hook entries, underflows, number of entries, size
	infoSize = tableNameSize + 4 + 5*4 + 5*4 + 4 + 4
	// name, size, padding
	entriesHeaderSize = tableNameSize + 4 + 4
)

func readLegacyTable(level int, table string) ([]byte, error) {
	family := unix.AF_INET
	if level == unix.IPPROTO_IPV6 {
		family = unix.AF_INET6
	}
	socket, err := unix.Socket(family, unix.SOCK_RAW|unix.SOCK_CLOEXEC, unix.IPPROTO_RAW)
	if err != nil {
		return nil, err
	}
	defer unix.Close(socket)
	info := make([]byte, infoSize)
	copy(info, table)
	if err := getsockopt(socket, level, getInfo, info); err != nil {
		return nil, err
	}
	size := binary.NativeEndian.Uint32(info[infoSize-4:])
	entries := make([]byte, entriesHeaderSize+int(size))
	copy(entries, table)
	binary.NativeEndian.PutUint32(entries[tableNameSize:], size)
	if err := getsockopt(socket, level, getEntries, entries); err != nil {
		return nil, err
	}
	return entries[entriesHeaderSize:], nil
}

func getsockopt(socket, level, what int, buffer []byte) error {
	size := uint32(len(buffer))
	_, _, errno := unix.Syscall6(unix.SYS_GETSOCKOPT, uintptr(socket), uintptr(level), uintptr(what),
		uintptr(unsafe.Pointer(&buffer[0])), uintptr(unsafe.Pointer(&size)), 0)
	if errno != 0 {
		return errno
	}
	return nil
}

// checkHostVeth inspects the host end of the node's veth pair, whose qdiscs are not visible inside the node.
func checkHostVeth(node *nodeView, report func(kind, what string)) error {
	inside, err := networkNamespaceOf(node.pid)
	if err != nil {
		return err
	}
	defer inside.Close()
	host, err := netlink.NewHandle(unix.NETLINK_ROUTE)
	if err != nil {
		return err
	}
	defer host.Close()
	found, err := findVethPair(node.pid, inside, host, nodeInterface)
	if err != nil {
		report("cable", err.Error())
		return nil
	}
	defer found.close()
	queues, err := host.QdiscList(found.hostEnd)
	if err != nil {
		return err
	}
	for _, queue := range queues {
		if !defaultQdiscs[queue.Type()] {
			report("queue", fmt.Sprintf("%s %s on the host's end of the cable, %s", queue.Type(),
				netlink.HandleStr(queue.Attrs().Handle), found.hostEnd.Attrs().Name))
		}
	}
	return nil
}
