package main

import (
	"context"
	"encoding/json"
	"errors"
	"flag"
	"fmt"
	"io"
	"net"
	"net/netip"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"github.com/vishvananda/netns"
)

// client sends one request at a fixed rate from a pod's network namespace.
type client struct {
	target
	Name string `json:"name"`
	To   string `json:"to"` // IP:PORT
	// Request is sent over a new connection. The response must begin with Expected.
	Request        []byte `json:"request"`
	Expected       string `json:"expected"`
	SpacingMillis  int64  `json:"spacing_millis"`
	DeadlineMillis int64  `json:"deadline_millis"`
	// Cap is the maximum number of requests in flight.
	Cap int32 `json:"cap"`

	address  netip.AddrPort
	inFlight atomic.Int32
}

// opReport describes one request. Its times are from the host's monotonic clock.
type opReport struct {
	Client    string `json:"client"`
	Number    int64  `json:"number"`
	Scheduled int64  `json:"scheduled"`
	Sent      int64  `json:"sent"`
	Ended     int64  `json:"ended"`
	// Outcome is ok, fail, or shed for a request that was not sent.
	Outcome string `json:"outcome"`
	Error   string `json:"error,omitempty"`
}

// runOps runs clients until it is cancelled. They are open-loop: a pending response never delays the next request.
func runOps(ctx context.Context, args []string, out io.Writer) error {
	var wanted string
	flags := flag.NewFlagSet("ops", flag.ContinueOnError)
	flags.StringVar(&wanted, "wanted", "", "JSON: a list of clients")
	if err := parseFlags(flags, args); err != nil {
		return err
	}
	var clients []*client
	if err := json.Unmarshal([]byte(wanted), &clients); err != nil {
		return usageError{"ops: --wanted: " + err.Error()}
	}
	for _, c := range clients {
		if err := c.validate(); err != nil {
			return usageError{"ops: --wanted: " + err.Error()}
		}
		var err error
		if c.address, err = netip.ParseAddrPort(c.To); err != nil {
			return usageError{fmt.Sprintf("ops: %s: %v", c.Name, err)}
		}
		if c.SpacingMillis < 1 || c.DeadlineMillis < 1 || c.Cap < 1 {
			return usageError{fmt.Sprintf("ops: %s: the spacing, deadline and cap must be positive", c.Name)}
		}
	}
	var working sync.WaitGroup
	reports := make(chan opReport, 64)
	for _, c := range clients {
		working.Add(1)
		go func() {
			defer working.Done()
			c.run(ctx, reports)
		}()
	}
	go func() {
		working.Wait()
		close(reports)
	}()
	lines := json.NewEncoder(out)
	var failed error
	for report := range reports {
		if failed == nil {
			failed = lines.Encode(report)
		}
	}
	return failed
}

func (c *client) run(ctx context.Context, reports chan<- opReport) {
	var answering sync.WaitGroup
	defer answering.Wait()
	spacing := time.Duration(c.SpacingMillis) * time.Millisecond
	origin, start := monotonic(), time.Now()
	var at clientPod
	defer func() { at.close() }()
	for number := int64(0); ; number++ {
		after := time.Duration(number) * spacing
		select {
		case <-ctx.Done():
			return
		case <-time.After(time.Until(start.Add(after))):
		}
		report := opReport{Client: c.Name, Number: number, Scheduled: origin + after.Nanoseconds()}
		if err := at.requireRunning(c.target); err != nil {
			c.shed(report, err.Error(), reports)
			continue
		}
		if c.inFlight.Add(1) > c.Cap {
			c.inFlight.Add(-1)
			c.shed(report, fmt.Sprintf("%d requests are in flight already", c.Cap), reports)
			continue
		}
		answering.Add(1)
		ns := at.retainNetns()
		go func() {
			defer answering.Done()
			defer c.inFlight.Add(-1)
			reports <- c.send(ns, report)
		}()
	}
}

func (c *client) shed(report opReport, why string, reports chan<- opReport) {
	report.Sent = monotonic()
	report.Ended, report.Outcome, report.Error = report.Sent, "shed", why
	reports <- report
}

func (c *client) send(ns *sharedNetns, report opReport) opReport {
	defer ns.release()
	report.Sent = monotonic()
	err := inNetns(ns.handle, func() error {
		report.Sent = monotonic()
		return c.roundTrip(time.Now().Add(time.Duration(report.Scheduled + c.DeadlineMillis*1e6 - report.Sent)))
	})
	report.Ended, report.Outcome = monotonic(), "ok"
	if err != nil {
		report.Outcome, report.Error = "fail", errorWithoutPorts(err)
	}
	return report
}

// errorWithoutPorts omits the ephemeral port, so that equal failures have equal messages and can be counted together.
func errorWithoutPorts(err error) string {
	var network *net.OpError
	if errors.As(err, &network) {
		return network.Op + ": " + network.Err.Error()
	}
	return oneLine(err)
}

func (c *client) roundTrip(deadline time.Time) error {
	connection, err := (&net.Dialer{Deadline: deadline}).Dial("tcp", c.address.String())
	if err != nil {
		return err
	}
	defer connection.Close()
	if err := connection.SetDeadline(deadline); err != nil {
		return err
	}
	if _, err := connection.Write(c.Request); err != nil {
		return err
	}
	answer := make([]byte, 512)
	n, err := io.ReadAtLeast(connection, answer, len(c.Expected))
	if strings.HasPrefix(string(answer[:n]), c.Expected) {
		return nil
	}
	if n == 0 && err != nil {
		return err
	}
	first, _, _ := strings.Cut(string(answer[:n]), "\r\n")
	return errors.New("answered " + first)
}

var errPodGone = errors.New("not sent: its pod does not run")

// rescanInterval limits how often a client searches for a missing pod. A search scans every process, and the host is
// busiest during a failover.
const rescanInterval = 5 * time.Second

// clientPod tracks the pod that a client acts for. The client sends nothing while the pod is frozen or gone.
type clientPod struct {
	found bool
	// missingAt is when the last search found no process.
	missingAt time.Time
	pid       int
	freezer   freezer
	namespace *sharedNetns
}

func (s *clientPod) requireRunning(at target) error {
	if s.found && stateOf(s.pid) == "" {
		s.close()
	}
	if !s.found {
		if time.Since(s.missingAt) < rescanInterval {
			return errPodGone
		}
		processes, err := at.processes()
		if err != nil {
			return err
		}
		if len(processes) == 0 {
			s.missingAt = time.Now()
			return errPodGone
		}
		if s.freezer, err = freezerOf(cgroupRoot, processes[0], podCgroup); err != nil {
			return err
		}
		ns, err := networkNamespaceOf(processes[0].pid)
		if err != nil {
			return err
		}
		s.found, s.pid, s.namespace = true, processes[0].pid, newSharedNetns(ns)
	}
	if state := stateOf(s.pid); state == "T" || state == "t" {
		return errors.New("not sent: its pod is frozen")
	}
	if frozen, err := s.freezer.isFrozen(); frozen || err != nil {
		return errors.Join(errors.New("not sent: its pod is frozen"), err)
	}
	return nil
}

func (s *clientPod) retainNetns() *sharedNetns {
	s.namespace.references.Add(1)
	return s.namespace
}

func (s *clientPod) close() {
	if s.found {
		s.namespace.release()
		s.found = false
	}
}

// sharedNetns is a reference-counted namespace handle.
type sharedNetns struct {
	handle     netns.NsHandle
	references atomic.Int32
}

func newSharedNetns(handle netns.NsHandle) *sharedNetns {
	shared := &sharedNetns{handle: handle}
	shared.references.Add(1)
	return shared
}

func (s *sharedNetns) release() {
	if s.references.Add(-1) == 0 {
		s.handle.Close()
	}
}

// runClock prints the host's monotonic clock, so that the harness can map it to its own.
func runClock(args []string, out io.Writer) error {
	if len(args) > 0 {
		return usageError{"clock: takes no options"}
	}
	return json.NewEncoder(out).Encode(map[string]int64{"monotonic_nanos": monotonic()})
}
