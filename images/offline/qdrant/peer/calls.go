package peer

import (
	"bytes"
	"context"
	"encoding/json"
	"fmt"
	"io"
	"math/rand/v2"
	"net"
	"net/http"
	"os"
	"strings"
	"sync"
	"time"
)

// Qdrant's timers for calls between peers (lib/api/src/grpc/transport_channel_pool.rs). A frozen peer is given up after three
// attempts of 3 s and two pauses: 9.3 to 9.5 s.
const (
	connectTimeout = 2 * time.Second
	callTimeout    = 60 * time.Second
	// After a second without an answer the other peer gets a health check, and again a second after each one.
	lookAfter = time.Second
	lookFor   = 2 * time.Second
	retries   = 2
	// The pause before a retry doubles each time; a random part of up to the first pause is added.
	backoff = 100 * time.Millisecond
)

// failure is an error that another peer answered with.
type failure struct {
	Kind    string `json:"kind"`
	Message string `json:"message"`
	Version uint64 `json:"version,omitempty"`
}

func (f *failure) Error() string { return f.Message }

// Kinds of failure that the asking peer acts on.
const (
	// kindStale: the asking peer does not know the replicas as they are by now.
	kindStale = "stale"
	// kindNotHere: the replica does not take part now.
	kindNotHere = "not here"
	kindFailed  = "failed"
)

// caller asks other peers. Thread-safe.
type caller struct {
	calls, looks *http.Client
	heard        sync.Map // of a peer's address to the time.Time of its last answer
}

func newCaller() *caller {
	client := func(timeout time.Duration) *http.Client {
		dialer := &net.Dialer{Timeout: connectTimeout, KeepAlive: 5 * time.Second}
		return &http.Client{Timeout: timeout, Transport: &http.Transport{DialContext: dialer.DialContext, MaxIdleConnsPerHost: 32,
			IdleConnTimeout: time.Minute, DisableCompression: true}}
	}
	return &caller{calls: client(callTimeout), looks: client(lookFor)}
}

// ask sends a question and reads the answer, both JSON. A question that the peer did not answer is sent again, so it must be
// safe to repeat.
func (c *caller) ask(ctx context.Context, uri, path string, question, answer any) error {
	body, err := json.Marshal(question)
	if err != nil {
		return err
	}
	for retry := 0; ; retry++ {
		err := c.askOnce(ctx, uri, path, body, answer)
		var told *failure
		if err == nil || asFailure(err, &told) || retry == retries || ctx.Err() != nil {
			return err
		}
		pause(ctx, backoff<<retry+rand.N(backoff))
	}
}

// askOnce gives up on a peer that has stopped answering anything.
func (c *caller) askOnce(ctx context.Context, uri, path string, body []byte, answer any) error {
	ctx, cancel := context.WithCancelCause(ctx)
	defer cancel(nil)
	go c.watch(ctx, uri, cancel)
	request, err := http.NewRequestWithContext(ctx, http.MethodPost, at(uri, path), bytes.NewReader(body))
	if err != nil {
		return err
	}
	response, err := c.calls.Do(request)
	if err != nil {
		if cause := context.Cause(ctx); cause != nil {
			err = cause
		}
		return fmt.Errorf("peer at %s: %w", uri, err)
	}
	defer func() { _ = response.Body.Close() }()
	data, err := io.ReadAll(response.Body)
	if err != nil {
		return fmt.Errorf("peer at %s: %w", uri, err)
	}
	c.heard.Store(uri, time.Now())
	if response.StatusCode != http.StatusOK {
		told := &failure{}
		if json.Unmarshal(data, told) != nil || told.Message == "" {
			return fmt.Errorf("peer at %s answered %s", uri, response.Status)
		}
		return told
	}
	if answer == nil {
		return nil
	}
	return json.Unmarshal(data, answer)
}

func (c *caller) watch(ctx context.Context, uri string, giveUp context.CancelCauseFunc) {
	for {
		select {
		case <-ctx.Done():
			return
		case <-time.After(lookAfter):
		}
		err := c.look(ctx, uri)
		if err == nil {
			c.heard.Store(uri, time.Now())
			continue
		}
		// A health check that is only slow does not count while other calls are answered.
		if last, ever := c.heard.Load(uri); !ever || !os.IsTimeout(err) || time.Since(last.(time.Time)) > lookFor {
			giveUp(fmt.Errorf("it stopped answering: %w", err))
			return
		}
	}
}

func (c *caller) look(ctx context.Context, uri string) error {
	request, err := http.NewRequestWithContext(ctx, http.MethodGet, at(uri, "/healthz"), nil)
	if err != nil {
		return err
	}
	response, err := c.looks.Do(request)
	if err != nil {
		return err
	}
	_, _ = io.Copy(io.Discard, response.Body)
	return response.Body.Close()
}

func at(uri, path string) string { return strings.TrimSuffix(uri, "/") + path }
