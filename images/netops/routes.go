package main

import (
	"context"
	"encoding/binary"
	"encoding/json"
	"errors"
	"flag"
	"io"
	"net/netip"
	"os"
	"time"

	"github.com/mdlayher/netlink"
	"github.com/vishvananda/netlink/nl"
	"golang.org/x/sys/unix"
)

const (
	firstNodePort = 30000
	lastNodePort  = 32767
	// routeInterval batches the events, because waking up for each would cost more than reading them.
	routeInterval = 500 * time.Millisecond
	// routeBuffer holds several thousand events.
	routeBuffer = 8 << 20
	// netfilterHeader is the size of the header before an event's attributes.
	netfilterHeader = 4
)

// routeReport has the source ports of the new connections by the address that got them.
type routeReport struct {
	Ports map[netip.Addr][]uint16 `json:"ports"`
}

// runRoutes reports which pod got each new connection to a node port of one node, until it is cancelled. Its first report
// is empty, and says that it listens. It follows events, because the kernel forgets a refused connection at once.
func runRoutes(ctx context.Context, args []string, out io.Writer) error {
	var node target
	flags := flag.NewFlagSet("routes", flag.ContinueOnError)
	node.containerFlag(flags)
	if err := parseFlags(flags, args); err != nil {
		return err
	}
	if node.Container == "" {
		return usageError{"routes: specify a --container"}
	}
	events, err := newConnectionEvents(node)
	if err != nil {
		return err
	}
	defer events.Close()
	lines := json.NewEncoder(out)
	if err := lines.Encode(routeReport{map[netip.Addr][]uint16{}}); err != nil {
		return err
	}
	ticks := time.NewTicker(routeInterval)
	defer ticks.Stop()
	for {
		select {
		case <-ctx.Done():
			return nil
		case <-ticks.C:
		}
		report, err := pendingRoutes(events)
		if err == nil && len(report.Ports) > 0 {
			err = lines.Encode(report)
		}
		if err != nil {
			return err
		}
	}
}

func newConnectionEvents(node target) (*netlink.Conn, error) {
	inside, err := node.openNetns()
	if err != nil {
		return nil, err
	}
	defer inside.Close()
	events, err := netlink.Dial(unix.NETLINK_NETFILTER, &netlink.Config{Groups: 1 << (unix.NFNLGRP_CONNTRACK_NEW - 1), NetNS: int(inside)})
	if err != nil {
		return nil, err
	}
	if err := events.SetReadBuffer(routeBuffer); err != nil {
		return nil, errors.Join(err, events.Close())
	}
	return events, nil
}

// pendingRoutes reads the events that have arrived. Those that a full buffer has dropped are missing.
func pendingRoutes(events *netlink.Conn) (routeReport, error) {
	report := routeReport{map[netip.Addr][]uint16{}}
	for {
		if err := events.SetReadDeadline(time.Now().Add(time.Millisecond)); err != nil {
			return report, err
		}
		messages, err := events.Receive()
		if errors.Is(err, os.ErrDeadlineExceeded) {
			return report, nil
		}
		if err != nil && !errors.Is(err, unix.ENOBUFS) {
			return report, err
		}
		for _, message := range messages {
			if pod, port, found := nodePortRoute(message.Data); found {
				report.Ports[pod] = append(report.Ports[pod], port)
			}
		}
	}
}

// nodePortRoute returns the address that answers a connection to a node port, and the connection's source port.
func nodePortRoute(event []byte) (pod netip.Addr, port uint16, found bool) {
	if len(event) < netfilterHeader {
		return pod, 0, false
	}
	tuples := event[netfilterHeader:]
	asked := attribute(tuples, nl.CTA_TUPLE_ORIG, nl.CTA_TUPLE_IP, nl.CTA_IP_V4_DST)
	from := attribute(tuples, nl.CTA_TUPLE_ORIG, nl.CTA_TUPLE_PROTO, nl.CTA_PROTO_SRC_PORT)
	to := attribute(tuples, nl.CTA_TUPLE_ORIG, nl.CTA_TUPLE_PROTO, nl.CTA_PROTO_DST_PORT)
	answered := attribute(tuples, nl.CTA_TUPLE_REPLY, nl.CTA_TUPLE_IP, nl.CTA_IP_V4_SRC)
	if len(asked) != 4 || len(answered) != 4 || len(from) != 2 || len(to) != 2 {
		return pod, 0, false
	}
	pod = netip.AddrFrom4([4]byte(answered))
	nodePort := binary.BigEndian.Uint16(to)
	translated := pod != netip.AddrFrom4([4]byte(asked))
	return pod, binary.BigEndian.Uint16(from), translated && nodePort >= firstNodePort && nodePort <= lastNodePort
}

// attribute returns the value of a nested netlink attribute; nil if it is missing.
func attribute(data []byte, path ...uint16) []byte {
	if len(path) == 0 {
		return data
	}
	attributes, err := netlink.NewAttributeDecoder(data)
	for err == nil && attributes.Next() {
		if attributes.Type() == path[0] {
			return attribute(attributes.Bytes(), path[1:]...)
		}
	}
	return nil
}
