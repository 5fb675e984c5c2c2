package main

import (
	"context"
	"encoding/binary"
	"encoding/json"
	"errors"
	"flag"
	"fmt"
	"io"
	"net"
	"net/netip"
	"strings"
	"syscall"
	"time"

	"github.com/vishvananda/netns"
)

// attempt is a connectivity test from a target's network namespace.
type attempt struct {
	target
	To string `json:"to"` // IP:PORT
	// Name is the name for a DNS query to that address. If it is empty, the test is a TCP connection.
	Name string `json:"name,omitempty"`
}

// outcome distinguishes a closed port from an unreachable host: a refusal proves connectivity in both directions.
type outcome string

const (
	connected   outcome = "connected"
	refused     outcome = "refused"
	timedOut    outcome = "timeout"
	unreachable outcome = "unreachable"
	otherError  outcome = "error"
)

// absent means that the source target has no process.
const absent outcome = "absent"

type attemptReport struct {
	Outcome outcome `json:"outcome"`
	Millis  float64 `json:"millis"`
}

// runReach runs all attempts concurrently, so that their timeouts do not add up. It reports them in the order of the
// request.
func runReach(args []string, out io.Writer) error {
	attempts, timeout, err := parseAttempts("reach", args)
	if err != nil {
		return err
	}
	networks, err := openNamespaces(attempts)
	if err != nil {
		return err
	}
	for _, ns := range networks {
		defer ns.Close()
	}
	results := make([]chan attemptReport, len(attempts))
	for i, one := range attempts {
		results[i] = make(chan attemptReport, 1)
		go func() { results[i] <- one.try(networks[one.target], timeout) }()
	}
	lines := json.NewEncoder(out)
	for _, result := range results {
		if err := lines.Encode(<-result); err != nil {
			return err
		}
	}
	return nil
}

func parseAttempts(command string, args []string) ([]attempt, time.Duration, error) {
	var wanted string
	var timeout time.Duration
	flags := flag.NewFlagSet(command, flag.ContinueOnError)
	flags.StringVar(&wanted, "wanted", "", "JSON: a list of sources and addresses")
	flags.DurationVar(&timeout, "timeout", 500*time.Millisecond, "how long to wait for an answer")
	if err := parseFlags(flags, args); err != nil {
		return nil, 0, err
	}
	var attempts []attempt
	if err := json.Unmarshal([]byte(wanted), &attempts); err != nil {
		return nil, 0, usageError{command + ": --wanted: " + err.Error()}
	}
	for _, one := range attempts {
		if err := one.validate(); err != nil {
			return nil, 0, usageError{command + ": --wanted: " + err.Error()}
		}
	}
	if timeout <= 0 {
		return nil, 0, usageError{fmt.Sprintf("%s: --timeout %s must be positive", command, timeout)}
	}
	return attempts, timeout, nil
}

// openNamespaces opens the network namespace of each source. A source without a process gets a closed handle. It scans
// the processes once and stops early, because it runs every second during measurements.
func openNamespaces(attempts []attempt) (map[target]netns.NsHandle, error) {
	networks := map[target]netns.NsHandle{}
	for _, one := range attempts {
		networks[one.target] = netns.None()
	}
	missing := len(networks)
	err := eachProcess(func(pid int, cgroups string) bool {
		for at, ns := range networks {
			if ns.IsOpen() || !strings.Contains(cgroups, at.Container) || (process{cgroups: parseCgroups(cgroups)}).podUID() != at.Pod {
				continue
			}
			if found, err := networkNamespaceOf(pid); err == nil {
				networks[at] = found
				missing--
			}
		}
		return missing > 0
	})
	return networks, err
}

func (a attempt) try(ns netns.NsHandle, timeout time.Duration) attemptReport {
	address, err := netip.ParseAddrPort(a.To)
	if err != nil {
		return attemptReport{Outcome: otherError}
	}
	if !ns.IsOpen() {
		return attemptReport{Outcome: absent}
	}
	report := attemptReport{Outcome: absent}
	_ = inNetns(ns, func() error {
		report = a.reach(address, timeout)
		return nil
	})
	return report
}

// reach runs the attempt in the calling thread's network namespace.
func (a attempt) reach(address netip.AddrPort, timeout time.Duration) attemptReport {
	start := time.Now()
	var failed error
	if a.Name == "" {
		var connection net.Conn
		if connection, failed = net.DialTimeout("tcp", address.String(), timeout); failed == nil {
			connection.Close()
		}
	} else {
		failed = queryDNS(address, a.Name, timeout)
	}
	return attemptReport{outcomeOf(failed), float64(time.Since(start).Microseconds()) / 1000}
}

func outcomeOf(err error) outcome {
	var network net.Error
	switch {
	case err == nil:
		return connected
	case errors.Is(err, syscall.ECONNREFUSED):
		return refused
	case errors.As(err, &network) && network.Timeout():
		return timedOut
	case errors.Is(err, syscall.EHOSTUNREACH), errors.Is(err, syscall.ENETUNREACH):
		return unreachable
	}
	return otherError
}

// queryDNS sends a query over UDP. Any response counts, because only the round trip is tested.
func queryDNS(server netip.AddrPort, name string, timeout time.Duration) error {
	connection, err := (&net.Dialer{Timeout: timeout}).DialContext(context.Background(), "udp", server.String())
	if err != nil {
		return err
	}
	defer connection.Close()
	if err := connection.SetDeadline(time.Now().Add(timeout)); err != nil {
		return err
	}
	query := []byte{0xae, 0x7e, 1, 0, 0, 1, 0, 0, 0, 0, 0, 0}
	for label := range strings.SplitSeq(strings.TrimSuffix(name, "."), ".") {
		query = append(append(query, byte(len(label))), label...)
	}
	query = append(query, 0, 0, 1, 0, 1)
	if _, err := connection.Write(query); err != nil {
		return err
	}
	answer := make([]byte, 1500)
	n, err := connection.Read(answer)
	switch {
	case err != nil:
		return err
	case n < 12 || binary.BigEndian.Uint16(answer) != 0xae7e:
		return errors.New("the response does not match the query")
	}
	return nil
}
