package main

import (
	"bufio"
	"fmt"
	"io"
	"net"
	"strings"
	"testing"
)

func TestRelayKeepsConnectionsApartAndReportsTheirEnd(t *testing.T) {
	listener, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	defer listener.Close()
	go func() {
		for {
			peer, err := listener.Accept()
			if err != nil {
				return
			}
			go func() {
				defer peer.Close()
				_, _ = io.CopyN(peer, peer, 2)
			}()
		}
	}()
	in, requests := io.Pipe()
	replies, out := io.Pipe()
	ended := make(chan error)
	go func() { ended <- relay(in, out) }()
	lines := bufio.NewScanner(replies)
	exchange := func(request, want string) {
		t.Helper()
		fmt.Fprint(requests, request)
		if !lines.Scan() || !strings.HasPrefix(lines.Text(), want) {
			t.Fatalf("after %q: got %q, want %q", request, lines.Text(), want)
		}
	}

	exchange(fmt.Sprintf("open 1 %[1]s\nopen 2 %[1]s\ndata 2 Yg==\n", listener.Addr()), "data 2 Yg==")
	exchange("data 1 YQ==\n", "data 1 YQ==")
	exchange("close 1\n", "close 1 ")
	exchange("data 2 Yw==\n", "data 2 Yw==")
	if !lines.Scan() || lines.Text() != "close 2 EOF" {
		t.Fatalf("got %q after the peer closed", lines.Text())
	}
	listener.Close()
	exchange(fmt.Sprintf("open 3 %s\n", listener.Addr()), "close 3 dial tcp")

	requests.Close()
	if err := <-ended; err != nil {
		t.Fatal(err)
	}
}

func TestRelayRefusesInvalidRequests(t *testing.T) {
	for _, request := range []string{"data 1 YQ==\n", "close 1\n", "listen 1\n"} {
		if relay(strings.NewReader(request), io.Discard) == nil {
			t.Errorf("%q was accepted", request)
		}
	}
}
