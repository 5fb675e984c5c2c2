package main

import (
	"slices"
	"testing"
	"time"

	"github.com/mdlayher/netlink"
	"golang.org/x/sys/unix"
)

func TestNoPacketOvertakesAnother(t *testing.T) {
	began := time.Now()
	line := make(chan held, 4)
	for id, wait := range []time.Duration{20, 10, 40, 0} {
		line <- held{uint32(id + 1), began.Add(wait * time.Millisecond)}
	}
	close(line)
	var passed []uint32
	release(line, func(last uint32) {
		// Each verdict stands for all up to that packet: the slowest of them must have waited long enough.
		if last >= 3 && time.Since(began) < 40*time.Millisecond {
			t.Errorf("packet 3 passed after %s", time.Since(began))
		}
		passed = append(passed, last)
	})
	if !slices.IsSorted(passed) || len(passed) == 0 || passed[len(passed)-1] != 4 {
		t.Errorf("verdicts up to %v, want the last to be 4 and none to go back", passed)
	}
}

func TestAVerdictOnDroppedPacketsDoesNotEndTheDelay(t *testing.T) {
	conn, err := netlink.Dial(unix.NETLINK_NETFILTER, &netlink.Config{NetNS: int(freshNetwork(t))})
	if err != nil {
		t.Fatal(err)
	}
	defer conn.Close()
	if err := listen(conn, 7); err != nil {
		t.Fatal(err)
	}
	if _, err := conn.Send(pass(7, 99)); err != nil {
		t.Fatal(err)
	}
	if messages, err := receiveQueued(conn); err != nil || len(messages) != 0 {
		t.Errorf("got %v, %v", messages, err)
	}
}
