package main

import (
	"slices"
	"testing"
	"time"

	"github.com/mdlayher/netlink"
	"golang.org/x/sys/unix"
)

func TestDelayKeepsPacketOrder(t *testing.T) {
	start := time.Now()
	pending := make(chan queuedPacket, 4)
	for id, wait := range []time.Duration{20, 10, 40, 0} {
		pending <- queuedPacket{uint32(id + 1), start.Add(wait * time.Millisecond)}
	}
	close(pending)
	var passed []uint32
	releaseInOrder(pending, func(last uint32) {
		// A verdict covers all earlier packets, so the slowest of them must be due.
		if last >= 3 && time.Since(start) < 40*time.Millisecond {
			t.Errorf("packet 3 passed after %s", time.Since(start))
		}
		passed = append(passed, last)
	})
	if !slices.IsSorted(passed) || len(passed) == 0 || passed[len(passed)-1] != 4 {
		t.Errorf("verdicts up to %v, want the last to be 4 and none to go back", passed)
	}
}

func TestAVerdictOnDroppedPacketsDoesNotEndTheDelay(t *testing.T) {
	conn, err := netlink.Dial(unix.NETLINK_NETFILTER, &netlink.Config{NetNS: int(newTestNetns(t))})
	if err != nil {
		t.Fatal(err)
	}
	defer conn.Close()
	if err := bindQueue(conn, 7); err != nil {
		t.Fatal(err)
	}
	if _, err := conn.Send(acceptVerdict(7, 99)); err != nil {
		t.Fatal(err)
	}
	if messages, err := receiveQueued(conn); err != nil || len(messages) != 0 {
		t.Errorf("got %v, %v", messages, err)
	}
}
