package main

import (
	"io"
	"net"
	"net/netip"
	"testing"
)

func TestPodResolvConf(t *testing.T) {
	content, upstream := podResolvConf("search example\nnameserver 127.0.0.11\nnameserver 127.0.0.12\noptions ndots:0\n")
	if upstream != "127.0.0.11" || content != "search example\nnameserver "+dnsAddress+"\noptions ndots:0\n" {
		t.Errorf("upstream %q:\n%s", upstream, content)
	}
	if _, upstream := podResolvConf("nameserver 10.0.0.1\n"); upstream != "" {
		t.Errorf("a resolver that pods can reach is relayed: %s", upstream)
	}
}

func TestDNSRelayForwardsUDPAndTCP(t *testing.T) {
	upstream := startServer(t, "over TCP").String()
	udp, err := net.ListenPacket("udp", upstream)
	if err != nil {
		t.Fatal(err)
	}
	defer udp.Close()
	go func() {
		buffer := make([]byte, 512)
		if n, from, err := udp.ReadFrom(buffer); err == nil {
			udp.WriteTo(append([]byte("re:"), buffer[:n]...), from)
		}
	}()
	// The port is chosen for TCP, where far more are in use.
	free, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	listen := free.Addr().String()
	free.Close()
	if err := relayDNS(t.Context(), listen, upstream); err != nil {
		t.Fatal(err)
	}

	if response, err := exchangeUDP(listen, []byte("query")); err != nil || string(response) != "re:query" {
		t.Errorf("UDP: got %q, %v", response, err)
	}
	client, err := net.Dial("tcp", listen)
	if err != nil {
		t.Fatal(err)
	}
	defer client.Close()
	io.WriteString(client, "query")
	if response, err := io.ReadAll(client); err != nil || string(response) != "over TCP" {
		t.Errorf("TCP: got %q, %v", response, err)
	}
}

func startServer(t *testing.T, answer string) netip.AddrPort {
	t.Helper()
	listener, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { listener.Close() })
	go func() {
		for {
			connection, err := listener.Accept()
			if err != nil {
				return
			}
			go func() {
				defer connection.Close()
				if answer == "" {
					io.Copy(io.Discard, connection)
					return
				}
				connection.Read(make([]byte, 64))
				io.WriteString(connection, answer)
			}()
		}
	}()
	return listener.Addr().(*net.TCPAddr).AddrPort()
}
