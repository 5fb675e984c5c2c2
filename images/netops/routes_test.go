package main

import (
	"encoding/binary"
	"net/netip"
	"testing"

	"github.com/mdlayher/netlink"
	"github.com/vishvananda/netlink/nl"
)

func connectionEvent(t *testing.T, asked, answered string) []byte {
	t.Helper()
	client := netip.MustParseAddrPort("172.18.0.1:40000")
	tuple := func(from, to netip.AddrPort) func(*netlink.AttributeEncoder) error {
		return func(parts *netlink.AttributeEncoder) error {
			parts.Nested(nl.CTA_TUPLE_IP, func(ip *netlink.AttributeEncoder) error {
				ip.Bytes(nl.CTA_IP_V4_SRC, from.Addr().AsSlice())
				ip.Bytes(nl.CTA_IP_V4_DST, to.Addr().AsSlice())
				return nil
			})
			parts.Nested(nl.CTA_TUPLE_PROTO, func(ports *netlink.AttributeEncoder) error {
				ports.Bytes(nl.CTA_PROTO_SRC_PORT, binary.BigEndian.AppendUint16(nil, from.Port()))
				ports.Bytes(nl.CTA_PROTO_DST_PORT, binary.BigEndian.AppendUint16(nil, to.Port()))
				return nil
			})
			return nil
		}
	}
	event := netlink.NewAttributeEncoder()
	event.Nested(nl.CTA_TUPLE_ORIG, tuple(client, netip.MustParseAddrPort(asked)))
	event.Nested(nl.CTA_TUPLE_REPLY, tuple(netip.MustParseAddrPort(answered), netip.MustParseAddrPort("10.42.0.0:1234")))
	attributes, err := event.Encode()
	if err != nil {
		t.Fatal(err)
	}
	return append(make([]byte, netfilterHeader), attributes...)
}

func TestARouteHasThePodAndTheClientsOwnPort(t *testing.T) {
	pod, port, found := nodePortRoute(connectionEvent(t, "172.18.0.2:30080", "10.42.2.7:8080"))
	if !found || pod.String() != "10.42.2.7" || port != 40000 {
		t.Errorf("got %v, %d, %v", pod, port, found)
	}
}

func TestOtherConnectionsAreNoRoutes(t *testing.T) {
	for name, event := range map[string][]byte{
		"a cluster address": connectionEvent(t, "10.43.0.9:80", "10.42.2.7:8080"),
		"no endpoint":       connectionEvent(t, "172.18.0.2:30080", "172.18.0.2:30080"),
		"a cut-off event":   connectionEvent(t, "172.18.0.2:30080", "10.42.2.7:8080")[:20],
		"an empty event":    nil,
	} {
		if _, _, found := nodePortRoute(event); found {
			t.Errorf("%s is a route", name)
		}
	}
}
