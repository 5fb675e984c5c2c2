package main

import (
	"fmt"
	"net"
	"testing"

	"github.com/vishvananda/netlink"
)

func TestSocketsHaveTheirDirectionUnreadBytesAndThePodBehindAService(t *testing.T) {
	table := `  sl  local_address rem_address   st tx_queue rx_queue
   0: 05012A0A:1F90 07022A0A:9C40 01 00000000:0000002A 00:00000000
   1: 00000000:1F90 00000000:0000 0A 00000000:00000001 00:00000000
   2: 0100007F:1F90 0100007F:9C41 01 00000000:00000001 00:00000000
   3: 05012A0A:1F90 07022A0A:9C42 06 00000000:00000000 00:00000000
   0: 0000000000000000FFFF000005012A0A:C350 0000000000000000FFFF000009002B0A:1538 01 00000000:00000000 00:00000000
`
	flows := []*netlink.ConntrackFlow{{
		Forward: netlink.IPTuple{Protocol: 6, SrcIP: net.ParseIP("10.42.1.5"), SrcPort: 50000, DstIP: net.ParseIP("10.43.0.9"), DstPort: 5432},
		Reverse: netlink.IPTuple{Protocol: 6, SrcIP: net.ParseIP("10.42.3.4"), SrcPort: 6432},
	}}
	got := fmt.Sprint(behindServices(parseSockets("web", table), flows))
	if want := "[{web 10.42.1.5:8080 10.42.2.7:40000 true 42} {web 10.42.1.5:50000 10.42.3.4:6432 false 0}]"; got != want {
		t.Errorf("got %s, want %s", got, want)
	}
}
