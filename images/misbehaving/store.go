package main

import (
	"fmt"
	"io"
	"net/http"
	"sync"
	"time"
)

// spinHeader tells a replica for how long to keep a CPU busy.
const spinHeader = "X-Spin"

// startedHeader tells the store when the replica that forwards a request started.
const startedHeader = "X-Started"

type order struct {
	id      string
	written time.Time
	visible time.Time
}

type store struct {
	now func() time.Time

	mu       sync.Mutex
	armed    behaviour
	died     time.Time // zero until a replica dies
	requests int
	orders   []order
}

func newStore(now func() time.Time) *store {
	return &store{now: now, armed: behaviours()["none"]}
}

func (s *store) handler() http.Handler {
	mux := http.NewServeMux()
	mux.HandleFunc("GET /arm", s.arm)
	mux.HandleFunc("GET /attach", s.attach)
	mux.HandleFunc("GET /orders", s.list)
	mux.HandleFunc("POST /orders", s.write)
	mux.HandleFunc("GET /{$}", func(w http.ResponseWriter, _ *http.Request) {
		answer(w, s.treat(), "welcome")
	})
	return mux
}

func (s *store) arm(w http.ResponseWriter, r *http.Request) {
	armed, known := behaviours()[r.FormValue("behaviour")]
	if !known {
		http.Error(w, "no such behaviour", http.StatusNotFound)
		return
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	s.armed, s.died, s.requests, s.orders = armed, time.Time{}, 0, nil
}

// attach returns when the replica's connection ends.
func (s *store) attach(w http.ResponseWriter, r *http.Request) {
	_ = http.NewResponseController(w).Flush()
	<-r.Context().Done()
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.died.IsZero() {
		s.died = s.now()
	}
}

func (s *store) treat() treatment {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.died.IsZero() {
		return s.armed(-1, 0)
	}
	s.requests++
	return s.armed(s.now().Sub(s.died).Seconds(), s.requests)
}

func (s *store) write(w http.ResponseWriter, r *http.Request) {
	id, err := io.ReadAll(http.MaxBytesReader(w, r.Body, 1024))
	if err != nil {
		http.Error(w, err.Error(), http.StatusBadRequest)
		return
	}
	how := s.treat()
	copies := how.copies
	if how.status == 0 {
		copies++
	}
	s.mu.Lock()
	for range copies {
		s.orders = append(s.orders, order{string(id), s.now(), s.now().Add(how.lag)})
	}
	s.mu.Unlock()
	answer(w, how, "stored")
}

// list returns the orders that the replica has. It ignores the query, as many real services do, unless the replica lacks that order.
// It fails only by readStatus, so that each case has only the defect that it names.
func (s *store) list(w http.ResponseWriter, r *http.Request) {
	s.mu.Lock()
	orders, died, armed := s.orders, s.died, s.armed
	s.mu.Unlock()
	now := s.now()
	how := only(!died.IsZero(), armed(now.Sub(died).Seconds(), 0))
	if how.readStatus != 0 {
		w.WriteHeader(how.readStatus)
		return
	}
	started, _ := time.Parse(time.RFC3339Nano, r.Header.Get(startedHeader))
	var listed []byte
	for _, one := range orders {
		lacks := one.written.Before(started) && now.Sub(one.written) < how.resync
		if lacks && one.id == r.FormValue("id") {
			w.WriteHeader(http.StatusNotFound)
			return
		}
		if !lacks && !one.visible.After(now) {
			listed = append(append(listed, one.id...), '\n')
		}
	}
	_, _ = w.Write(listed)
}

func answer(w http.ResponseWriter, how treatment, body string) {
	time.Sleep(how.delay)
	if how.spin {
		w.Header().Set(spinHeader, "100ms")
	}
	if how.truncate {
		w.Header().Set("Content-Length", fmt.Sprint(2*len(body)))
	}
	if how.status != 0 {
		w.WriteHeader(how.status)
		return
	}
	if how.body != "" {
		body = how.body
	}
	_, _ = io.WriteString(w, body)
}
