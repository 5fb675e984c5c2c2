package main

import (
	"bufio"
	"context"
	"encoding/base64"
	"fmt"
	"io"
	"net"
	"os"
	"strings"
	"sync"
)

// relayBacklog is how many chunks may wait for one peer. A peer that does not
// read must not hold up the others, so its connection is closed instead.
const relayBacklog = 256

// runRelay carries TCP connections over its standard streams, so that the
// harness reaches pod addresses from the network namespace that it runs in.
//
//	in:  open ID HOST:PORT | data ID BASE64 | close ID
//	out: data ID BASE64 | close ID REASON
func runRelay(args []string, out io.Writer) error {
	if len(args) > 0 {
		return usageError{"relay takes no arguments"}
	}
	return relay(os.Stdin, out)
}

type relayedConnection struct {
	outgoing chan []byte
	cancel   context.CancelFunc
}

func relay(in io.Reader, out io.Writer) error {
	var printing sync.Mutex
	var running sync.WaitGroup
	defer running.Wait()
	all, cancelAll := context.WithCancel(context.Background())
	defer cancelAll()

	connections := map[string]relayedConnection{}
	lines := bufio.NewScanner(in)
	for lines.Scan() {
		verb, rest, _ := strings.Cut(lines.Text(), " ")
		id, argument, _ := strings.Cut(rest, " ")
		connection, known := connections[id]
		switch {
		case verb == "open" && !known:
			ctx, cancel := context.WithCancel(all)
			outgoing := make(chan []byte, relayBacklog)
			connections[id] = relayedConnection{outgoing, cancel}
			reply := func(verb, text string) {
				printing.Lock()
				defer printing.Unlock()
				fmt.Fprintln(out, verb, id, text)
			}
			running.Go(func() {
				reply("close", oneLine(relayConnection(ctx, argument, outgoing, reply)))
			})
		case verb == "data" && known:
			chunk, err := base64.StdEncoding.DecodeString(argument)
			if err != nil {
				return fmt.Errorf("invalid data for connection %s: %w", id, err)
			}
			select {
			case connection.outgoing <- chunk:
			default:
				connection.cancel()
			}
		case verb == "close" && known:
			connection.cancel()
			delete(connections, id)
		default:
			return fmt.Errorf("invalid request %q for connection %q", verb, id)
		}
	}
	return lines.Err()
}

// relayConnection returns why the connection ended.
func relayConnection(ctx context.Context, address string, outgoing <-chan []byte, reply func(verb, text string)) error {
	// Go's default keepalive would tell a client about a dead peer, although the client sends no probes itself.
	peer, err := (&net.Dialer{KeepAlive: -1}).DialContext(ctx, "tcp", address)
	if err != nil {
		return err
	}
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	context.AfterFunc(ctx, func() { _ = peer.Close() })
	go func() {
		for {
			select {
			case chunk := <-outgoing:
				if _, err := peer.Write(chunk); err != nil {
					return
				}
			case <-ctx.Done():
				return
			}
		}
	}()
	buffer := make([]byte, 16*1024)
	for {
		count, err := peer.Read(buffer)
		if count > 0 {
			reply("data", base64.StdEncoding.EncodeToString(buffer[:count]))
		}
		if err != nil {
			return err
		}
	}
}
