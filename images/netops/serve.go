package main

import (
	"bufio"
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"os"
	"os/exec"
	"sync"
	"syscall"

	"golang.org/x/sys/unix"
)

// serveRequest is one line of serve's input.
type serveRequest struct {
	ID        int64    `json:"id"`
	Arguments []string `json:"arguments,omitempty"`
	// Detached runs the command as a separate process that outlives serve.
	Detached bool `json:"detached,omitempty"`
	// Stop cancels the running command with this id.
	Stop bool `json:"stop,omitempty"`
}

// serveResponse is one line of serve's output: a line that a command printed, or its exit status.
type serveResponse struct {
	ID    int64           `json:"id"`
	Line  json.RawMessage `json:"line,omitempty"`
	Ended bool            `json:"ended,omitempty"`
	Code  int             `json:"code"`
	Error string          `json:"trouble,omitempty"`
	// MonotonicNanos is the host's monotonic clock when the line was written.
	MonotonicNanos int64 `json:"monotonic_nanos"`
}

// server runs commands concurrently in one process. A docker exec for each would take 0.1 s, and 1 s on a busy host.
type server struct {
	out     *json.Encoder
	lock    sync.Mutex // guards out and running
	running map[int64]context.CancelFunc
}

// runServe exits at the end of its standard input, and therefore when the harness dies.
func runServe(args []string, out io.Writer) error {
	if len(args) > 0 {
		return usageError{"serve: takes no options"}
	}
	return serve(os.Stdin, out)
}

func serve(in io.Reader, out io.Writer) error {
	s := &server{out: json.NewEncoder(out), running: map[int64]context.CancelFunc{}}
	defer s.stopAll()
	lines := bufio.NewReaderSize(in, 1<<16)
	for {
		line, err := lines.ReadBytes('\n')
		if errors.Is(err, io.EOF) {
			return nil
		}
		if err != nil {
			return err
		}
		var request serveRequest
		if err := json.Unmarshal(line, &request); err != nil {
			return usageError{"serve: " + err.Error()}
		}
		if request.Stop {
			s.stop(request.ID)
			continue
		}
		ctx := s.begin(request.ID)
		go s.execute(ctx, request)
	}
}

func (s *server) begin(id int64) context.Context {
	ctx, cancel := context.WithCancel(context.Background())
	s.lock.Lock()
	defer s.lock.Unlock()
	s.running[id] = cancel
	return ctx
}

func (s *server) stop(id int64) {
	s.lock.Lock()
	defer s.lock.Unlock()
	if cancel := s.running[id]; cancel != nil {
		cancel()
	}
}

func (s *server) stopAll() {
	s.lock.Lock()
	defer s.lock.Unlock()
	for _, cancel := range s.running {
		cancel()
	}
}

func (s *server) execute(ctx context.Context, request serveRequest) {
	end := serveResponse{ID: request.ID, Ended: true}
	defer func() {
		if panicked := recover(); panicked != nil {
			end.Code, end.Error = exitFailed, fmt.Sprint(panicked)
		}
		s.stop(request.ID)
		s.lock.Lock()
		delete(s.running, request.ID)
		s.lock.Unlock()
		s.send(end)
	}()
	if request.Detached {
		if err := detach(request.Arguments); err != nil {
			end.Code, end.Error = exitFailed, oneLine(err)
		}
		return
	}
	var stderr bytes.Buffer
	end.Code = dispatch(ctx, request.Arguments, &responseWriter{server: s, id: request.ID}, &stderr)
	first, _, _ := bytes.Cut(stderr.Bytes(), []byte{'\n'})
	end.Error = string(first)
}

func (s *server) send(response serveResponse) {
	response.MonotonicNanos = monotonic()
	s.lock.Lock()
	defer s.lock.Unlock()
	// A write fails only if the harness is gone. Standard input then ends too, which stops the server.
	_ = s.out.Encode(response)
}

// responseWriter wraps each line of a command's output in a response.
type responseWriter struct {
	server *server
	id     int64
}

func (w *responseWriter) Write(text []byte) (int, error) {
	for line := range bytes.SplitSeq(bytes.TrimRight(text, "\n"), []byte{'\n'}) {
		w.server.send(serveResponse{ID: w.id, Line: line})
	}
	return len(text), nil
}

// detach starts netops again in a new session, so that the command outlives this process.
func detach(args []string) error {
	helper := exec.Command("/proc/self/exe", args...)
	helper.Args[0] = os.Args[0]
	helper.SysProcAttr = &syscall.SysProcAttr{Setsid: true}
	if err := helper.Start(); err != nil {
		return err
	}
	go helper.Wait()
	return nil
}

// monotonic reads CLOCK_MONOTONIC in nanoseconds.
func monotonic() int64 {
	var now unix.Timespec
	if err := unix.ClockGettime(unix.CLOCK_MONOTONIC, &now); err != nil {
		panic(err) // every kernel has it
	}
	return now.Nano()
}

// runClock prints the host's monotonic clock, so that the harness can map it to its own.
func runClock(args []string, out io.Writer) error {
	if len(args) > 0 {
		return usageError{"clock: takes no options"}
	}
	return json.NewEncoder(out).Encode(map[string]int64{"monotonic_nanos": monotonic()})
}
