package main

import (
	"io"
	"net"
	"os"
	"time"
)

// pipeIdle ends a pipe whose client has left, because Docker does not always close its standard input. The registry's slowest response
// takes less.
const pipeIdle = 5 * time.Minute

// runPipe connects its standard streams to a TCP address. The harness reaches the registry of a remote testbed that way.
func runPipe(args []string, out io.Writer) error {
	if len(args) != 1 {
		return usageError{"pipe: specify HOST:PORT"}
	}
	return pipe(args[0], os.Stdin, out)
}

func pipe(address string, in io.Reader, out io.Writer) error {
	peer, err := net.DialTimeout("tcp", address, 3*time.Second)
	if err != nil {
		return err
	}
	defer peer.Close()
	go func() {
		_, _ = io.Copy(activeWriter{peer}, in)
		_ = peer.(*net.TCPConn).CloseWrite()
	}()
	_, err = io.Copy(out, peer)
	return err
}

// activeWriter extends the connection's deadline with each write.
type activeWriter struct{ peer net.Conn }

func (w activeWriter) Write(data []byte) (int, error) {
	_ = w.peer.SetDeadline(time.Now().Add(pipeIdle))
	return w.peer.Write(data)
}
