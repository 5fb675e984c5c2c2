package main

import (
	"encoding/binary"
	"fmt"
	"net/netip"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"golang.org/x/sys/unix"
)

// source is the sender of a packet. Without a pod or a program, the sender is unknown.
type source struct {
	Container string `json:"container"`
	// Pod is NAMESPACE/NAME.
	Pod string `json:"pod,omitempty"`
	// Program is a process that shares the node's network namespace and is in no pod.
	Program string `json:"program,omitempty"`
	// pullsImages is true for the node's container runtime.
	pullsImages bool
}

// nodeSources finds the senders of a node's packets through /proc, so it needs neither the API server nor a cgroup version.
type nodeSources struct {
	container string
	// pid is the node's init process.
	pid int
}

// ofAddress finds the pod that has an IP address.
func (n nodeSources) ofAddress(address netip.Addr) source {
	processes, _ := processesIn(n.container)
	for _, p := range processes {
		if p.podUID() == "" {
			continue
		}
		routes, _ := os.ReadFile(fmt.Sprintf("/proc/%d/net/fib_trie", p.pid))
		if strings.Contains(strings.Join(strings.Fields(string(routes)), " "), "-- "+address.String()+" /32 host LOCAL") {
			return n.ofProcess(p)
		}
	}
	return source{Container: n.container}
}

// ofSocket finds the process that owns a local port in the node's network namespace.
func (n nodeSources) ofSocket(protocol byte, port uint16) source {
	found := source{Container: n.container}
	sockets := n.sockets(protocol, port)
	namespace := netnsLink(n.pid)
	_ = eachProcess(func(pid int, cgroups string) bool {
		if len(sockets) == 0 || netnsLink(pid) != namespace || !ownsAny(pid, sockets) {
			return true
		}
		found = n.ofProcess(process{pid, commandOf(pid), parseCgroups(cgroups)})
		found.pullsImages = found.Pod == "" && strings.Contains(cgroups, n.container) && strings.HasPrefix(found.Program, "containerd")
		return false
	})
	return found
}

// sockets returns the link targets of the sockets that are bound to a local port. IPv6 sockets can send IPv4 packets.
func (n nodeSources) sockets(protocol byte, port uint16) (links []string) {
	suffix := fmt.Sprintf(":%X", binary.BigEndian.AppendUint16(nil, port))
	for _, table := range map[byte][]string{unix.IPPROTO_TCP: {"tcp", "tcp6"}, unix.IPPROTO_UDP: {"udp", "udp6"}}[protocol] {
		text, _ := os.ReadFile(fmt.Sprintf("/proc/%d/net/%s", n.pid, table))
		for line := range strings.Lines(string(text)) {
			// Several TCP connections can share a port. The one that asks is in the state SYN_SENT.
			fields := strings.Fields(line)
			if len(fields) > 9 && strings.HasSuffix(fields[1], suffix) && (protocol == unix.IPPROTO_UDP || fields[3] == "02") {
				links = append(links, "socket:["+fields[9]+"]")
			}
		}
	}
	return links
}

func ownsAny(pid int, links []string) bool {
	files, _ := filepath.Glob(fmt.Sprintf("/proc/%d/fd/*", pid))
	return slices.ContainsFunc(files, func(file string) bool {
		link, _ := os.Readlink(file)
		return slices.Contains(links, link)
	})
}

// ofProcess takes a pod's name from its log directory, which every kubelet names NAMESPACE_NAME_UID. A static pod's UID has no dashes.
func (n nodeSources) ofProcess(p process) source {
	directories, _ := os.ReadDir(fmt.Sprintf("/proc/%d/root/var/log/pods", n.pid))
	for _, directory := range directories {
		parts := strings.Split(directory.Name(), "_")
		for _, cgroup := range p.cgroups {
			if len(parts) == 3 && strings.Contains(strings.ReplaceAll(cgroup, "_", "-"), "pod"+parts[2]) {
				return source{Container: n.container, Pod: parts[0] + "/" + parts[1]}
			}
		}
	}
	if uid := p.podUID(); uid != "" {
		return source{Container: n.container, Pod: uid}
	}
	return source{Container: n.container, Program: p.command}
}

// nameServers are the node's resolvers. Podman's is on the host.
func (n nodeSources) nameServers() (servers []netip.Addr) {
	text, _ := os.ReadFile(fmt.Sprintf("/proc/%d/root/etc/resolv.conf", n.pid))
	for line := range strings.Lines(string(text)) {
		if server, found := strings.CutPrefix(line, "nameserver"); found {
			if address, err := netip.ParseAddr(strings.TrimSpace(server)); err == nil {
				servers = append(servers, address)
			}
		}
	}
	return servers
}

// netnsLink identifies a process's network namespace. It is empty if the process is gone.
func netnsLink(pid int) string {
	link, _ := os.Readlink(fmt.Sprintf("/proc/%d/ns/net", pid))
	return link
}
