package main

import (
	"context"
	"encoding/json"
	"errors"
	"io"
	"net"
	"net/netip"
	"syscall"
	"time"

	"github.com/vishvananda/netns"
	"golang.org/x/sys/unix"
)

// closed means that the peer closed or reset an open connection.
const closed outcome = "closed"

type holdReport struct {
	// Attempt is the index in the request.
	Attempt int     `json:"attempt"`
	Outcome outcome `json:"outcome"`
}

// runHold opens TCP connections and keeps them until it is cancelled. It reports the outcome of each attempt, and later
// how each open connection ended.
func runHold(ctx context.Context, args []string, out io.Writer) error {
	attempts, timeout, err := parseAttempts("hold", args)
	if err != nil {
		return err
	}
	networks, err := openNamespaces(attempts)
	for _, ns := range networks {
		defer ns.Close()
	}
	if err != nil {
		return err
	}
	reports := make(chan holdReport)
	for i, one := range attempts {
		go func() {
			end := one.hold(ctx, networks[one.target], timeout, func() { reports <- holdReport{i, connected} })
			reports <- holdReport{i, end}
		}()
	}
	for open := len(attempts); open > 0; {
		report := <-reports
		if report.Outcome != connected {
			open--
		}
		if ctx.Err() == nil {
			err = errors.Join(err, json.NewEncoder(out).Encode(report))
		}
	}
	return err
}

// hold returns why the connection could not be opened, or how it ended. Its keepalive probes provoke a response from
// anything that answers in the peer's place.
func (a attempt) hold(ctx context.Context, ns netns.NsHandle, timeout time.Duration, opened func()) outcome {
	if _, err := netip.ParseAddrPort(a.To); err != nil {
		return otherError
	}
	if !ns.IsOpen() {
		return absent
	}
	dialer := net.Dialer{
		Timeout: timeout, Control: endOnlyOnNotice,
		KeepAliveConfig: net.KeepAliveConfig{Enable: true, Idle: time.Second, Interval: time.Second},
	}
	var connection net.Conn
	if err := inNetns(ns, func() (err error) {
		connection, err = dialer.DialContext(ctx, "tcp", a.To)
		return err
	}); err != nil {
		return outcomeOf(err)
	}
	defer connection.Close()
	defer context.AfterFunc(ctx, func() { connection.Close() })()
	opened()
	if _, err := io.Copy(io.Discard, connection); err != nil && !errors.Is(err, syscall.ECONNRESET) {
		return outcomeOf(err)
	}
	return closed
}

// endOnlyOnNotice makes a connection outlast unanswered probes, and fail at the first ICMP error, which TCP would hide.
func endOnlyOnNotice(_, _ string, socket syscall.RawConn) error {
	const week = 7 * 24 * time.Hour
	var failed error
	err := socket.Control(func(fd uintptr) {
		failed = errors.Join(
			unix.SetsockoptInt(int(fd), unix.IPPROTO_IP, unix.IP_RECVERR, 1),
			unix.SetsockoptInt(int(fd), unix.IPPROTO_TCP, unix.TCP_USER_TIMEOUT, int(week.Milliseconds())))
	})
	return errors.Join(err, failed)
}
