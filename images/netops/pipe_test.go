package main

import (
	"bytes"
	"io"
	"net"
	"strings"
	"testing"
)

func TestAPipeCarriesBothDirectionsToTheirEnd(t *testing.T) {
	listener, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	defer listener.Close()
	go func() {
		if client, err := listener.Accept(); err == nil {
			request, _ := io.ReadAll(client)
			client.Write(request)
			client.Close()
		}
	}()
	sent := strings.Repeat("layer\x00\n", 100_000)
	var received bytes.Buffer
	if err := pipe(listener.Addr().String(), strings.NewReader(sent), &received); err != nil || received.String() != sent {
		t.Errorf("received %d of %d bytes: %v", received.Len(), len(sent), err)
	}
}
