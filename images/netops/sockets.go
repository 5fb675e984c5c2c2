package main

import (
	"encoding/binary"
	"encoding/json"
	"fmt"
	"io"
	"net/netip"
	"os"
	"strconv"
	"strings"

	"github.com/vishvananda/netlink"
	"golang.org/x/sys/unix"
)

// podSocket is one end of an established TCP connection.
type podSocket struct {
	Pod   string         `json:"pod"`
	Local netip.AddrPort `json:"local"`
	// Peer is the pod that answers, also if the socket is connected to a Service.
	Peer    netip.AddrPort `json:"peer"`
	Inbound bool           `json:"inbound"`
	// Unread is the number of bytes that the kernel has received and the program has not read.
	Unread int `json:"unread"`
}

// runSockets lists the TCP connections of the nodes' pods. It also works on a frozen node.
func runSockets(args []string, out io.Writer) error {
	containers, err := parseContainers("sockets", args, nil)
	if err != nil {
		return err
	}
	nodes, err := processesOf(containers)
	if err != nil {
		return err
	}
	for i, processes := range nodes {
		flows, err := conntrackFlows(target{Container: containers[i]})
		if err != nil {
			return err
		}
		for _, socket := range behindServices(socketsOfPods(processes), flows) {
			if err := json.NewEncoder(out).Encode(socket); err != nil {
				return err
			}
		}
	}
	return nil
}

func socketsOfPods(processes []process) (sockets []podSocket) {
	done := map[string]bool{"": true}
	for _, p := range processes {
		// These helpers are in the pod's cgroup, but may be in another network namespace.
		if done[p.podUID()] || p.isNetops() || strings.HasPrefix(commOf(p.pid), "runc") {
			continue
		}
		v4, err := os.ReadFile(fmt.Sprintf("/proc/%d/net/tcp", p.pid))
		if err != nil {
			continue // it has ended
		}
		// Java and Go use IPv6 sockets for IPv4 peers. A kernel without IPv6 lacks this file.
		v6, _ := os.ReadFile(fmt.Sprintf("/proc/%d/net/tcp6", p.pid))
		done[p.podUID()] = true
		sockets = append(sockets, parseSockets(p.podUID(), string(v4)+string(v6))...)
	}
	return sockets
}

// parseSockets reads the format of /proc/net/tcp. It keeps the IPv4 connections that leave the pod.
func parseSockets(pod, table string) (sockets []podSocket) {
	listening := map[uint16]bool{}
	for line := range strings.SplitSeq(table, "\n") {
		var local, peer string
		var row, state, unsent, unread int
		if _, err := fmt.Sscanf(line, "%d: %s %s %x %x:%x", &row, &local, &peer, &state, &unsent, &unread); err != nil {
			continue
		}
		socket := podSocket{Pod: pod, Local: parseKernelAddress(local), Peer: parseKernelAddress(peer), Unread: unread}
		if state == unix.BPF_TCP_LISTEN {
			listening[socket.Local.Port()] = true
		} else if to := socket.Peer.Addr(); state == unix.BPF_TCP_ESTABLISHED && to.Is4() && !to.IsLoopback() {
			sockets = append(sockets, socket)
		}
	}
	for i := range sockets {
		sockets[i].Inbound = listening[sockets[i].Local.Port()]
	}
	return sockets
}

// parseKernelAddress reads hexadecimal 32-bit words in the host's byte order, a colon and a port.
func parseKernelAddress(text string) netip.AddrPort {
	words, digits, _ := strings.Cut(text, ":")
	var address []byte
	for ; len(words) >= 8; words = words[8:] {
		word, _ := strconv.ParseUint(words[:8], 16, 32)
		address = binary.NativeEndian.AppendUint32(address, uint32(word))
	}
	port, _ := strconv.ParseUint(digits, 16, 16)
	return addrPort(address, uint16(port))
}

func addrPort(ip []byte, port uint16) netip.AddrPort {
	address, _ := netip.AddrFromSlice(ip)
	return netip.AddrPortFrom(address.Unmap(), port)
}

// behindServices replaces the address of a Service with that of the pod to which the node translates it.
func behindServices(sockets []podSocket, flows []*netlink.ConntrackFlow) []podSocket {
	answers := map[[2]netip.AddrPort]netip.AddrPort{}
	for _, flow := range flows {
		if sent := flow.Forward; sent.Protocol == unix.IPPROTO_TCP {
			ends := [2]netip.AddrPort{addrPort(sent.SrcIP, sent.SrcPort), addrPort(sent.DstIP, sent.DstPort)}
			answers[ends] = addrPort(flow.Reverse.SrcIP, flow.Reverse.SrcPort)
		}
	}
	for i, socket := range sockets {
		if pod, tracked := answers[[2]netip.AddrPort{socket.Local, socket.Peer}]; tracked {
			sockets[i].Peer = pod
		}
	}
	return sockets
}
