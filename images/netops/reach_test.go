package main

import (
	"net"
	"net/netip"
	"testing"
	"time"
)

func TestAnOpenPortIsReached(t *testing.T) {
	listener, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	defer listener.Close()
	if got := (attempt{}).reach(netip.MustParseAddrPort(listener.Addr().String()), time.Second); got.Outcome != connected {
		t.Errorf("got %+v", got)
	}
}

func TestAClosedPortRefuses(t *testing.T) {
	listener, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	listener.Close()
	if got := (attempt{}).reach(netip.MustParseAddrPort(listener.Addr().String()), time.Second); got.Outcome != refused {
		t.Errorf("got %+v", got)
	}
}

// A listener with a full backlog ignores new connections, like a host whose link is down.
func TestAnUnansweredConnectionTimesOut(t *testing.T) {
	address := silentListener(t)
	if got := (attempt{}).reach(address, 100*time.Millisecond); got.Outcome != timedOut {
		t.Errorf("got %+v", got)
	}
}
