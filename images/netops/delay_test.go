package main

import (
	"testing"
	"time"

	"github.com/mdlayher/netlink"
	"golang.org/x/sys/unix"
)

func TestDelayKeepsPacketOrder(t *testing.T) {
	var start time.Time
	var pending []queuedPacket
	for id, wait := range []time.Duration{20, 10, 40, 0} {
		pending = append(pending, queuedPacket{uint32(id + 1), start.Add(wait)})
	}
	// A verdict covers all earlier packets, so the slowest of them must be due.
	for elapsed, want := range map[time.Duration]int{19: 0, 20: 2, 39: 2, 40: 4} {
		if got := countDue(pending, start.Add(elapsed)); got != want {
			t.Errorf("%d packets pass after %s, want %d", got, elapsed, want)
		}
	}
}

func TestAVerdictOnDroppedPacketsDoesNotEndTheDelay(t *testing.T) {
	conn, err := netlink.Dial(unix.NETLINK_NETFILTER, &netlink.Config{NetNS: int(newTestNetns(t))})
	if err != nil {
		t.Fatal(err)
	}
	defer conn.Close()
	if err := bindQueue(conn, 7, copyMeta); err != nil {
		t.Fatal(err)
	}
	socket, err := conn.SyscallConn()
	if err != nil {
		t.Fatal(err)
	}
	if err := socket.Control(func(fd uintptr) {
		if err := acceptUpTo(fd, 7, 99); err != nil {
			t.Error(err)
		}
		if ids, err := receiveQueued(fd, make([]byte, 4096), time.Second); err != nil || len(ids) != 0 {
			t.Errorf("got %v, %v", ids, err)
		}
	}); err != nil {
		t.Fatal(err)
	}
}
