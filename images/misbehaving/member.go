package main

import (
	"bytes"
	"encoding/json"
	"io"
	"net/http"
	"slices"
	"sync"
	"time"
)

const (
	groupSize = 3
	// A primary that has not heard from a follower for this long considers it gone.
	silence = time.Second
)

// A snapshot is a member's log from an offset on. Term is that of the primary that wrote the log, and 0 after a restart.
type snapshot struct {
	Term    int
	From    int
	Entries []string
}

// A member is one of three replicas of a log in memory. The primary acknowledges a write when one follower has it too.
//
// The planted defect is fallback: a primary that reaches no follower but still holds its Lease acknowledges alone, like semi-synchronous
// replication after its timeout. That loses nothing unless the primary also fails before a follower has caught up.
type member struct {
	now      func() time.Time
	fallback bool
	client   *http.Client

	mu         sync.Mutex
	promised   int // no primary of an earlier term is followed
	log        snapshot
	leading    bool
	replicated int       // how many entries a follower has
	heard      time.Time // when a follower last answered
	renewed    time.Time // when the last successful renewal of the Lease was sent
}

func newMember(now func() time.Time, fallback bool) *member {
	return &member{now: now, fallback: fallback, client: &http.Client{Timeout: time.Second}}
}

func (m *member) handler() http.Handler {
	mux := http.NewServeMux()
	mux.HandleFunc("POST /orders", m.write)
	mux.HandleFunc("GET /orders/{id}", m.read)
	mux.HandleFunc("GET /{$}", func(w http.ResponseWriter, _ *http.Request) { m.refuse(w) })
	mux.HandleFunc("POST /append", peerCall(m.follow))
	mux.HandleFunc("POST /promise", peerCall(m.promise))
	mux.HandleFunc("GET /ready", func(w http.ResponseWriter, _ *http.Request) {
		m.mu.Lock()
		defer m.mu.Unlock()
		if m.log.Term == 0 {
			w.WriteHeader(http.StatusServiceUnavailable)
		}
	})
	return mux
}

// refuse answers for a member that is not the primary. It closes the connection, so that the client finds the new primary.
func (m *member) refuse(w http.ResponseWriter) bool {
	m.mu.Lock()
	defer m.mu.Unlock()
	if !m.leading {
		w.Header().Set("Connection", "close")
		w.WriteHeader(http.StatusServiceUnavailable)
	}
	return !m.leading
}

func (m *member) write(w http.ResponseWriter, r *http.Request) {
	id, err := io.ReadAll(http.MaxBytesReader(w, r.Body, 1024))
	if err != nil {
		http.Error(w, err.Error(), http.StatusBadRequest)
		return
	}
	if m.refuse(w) {
		return
	}
	term, length := m.add(string(id))
	for !m.committed(term, length) {
		select {
		case <-r.Context().Done():
			w.WriteHeader(http.StatusGatewayTimeout)
			return
		case <-time.After(10 * time.Millisecond):
		}
	}
}

// add returns term 0, which never commits, if the member has just been deposed.
func (m *member) add(id string) (term, length int) {
	m.mu.Lock()
	defer m.mu.Unlock()
	if !m.leading {
		return 0, 0
	}
	m.log.Entries = append(m.log.Entries, id)
	return m.log.Term, len(m.log.Entries)
}

func (m *member) committed(term, length int) bool {
	m.mu.Lock()
	defer m.mu.Unlock()
	alone := m.fallback && m.renewed.Sub(m.heard) > silence && m.now().Sub(m.renewed) < leaseDuration/2
	return m.leading && m.log.Term == term && (m.replicated >= length || alone)
}

func (m *member) read(w http.ResponseWriter, r *http.Request) {
	if m.refuse(w) {
		return
	}
	m.mu.Lock()
	defer m.mu.Unlock()
	if !slices.Contains(m.log.Entries, r.PathValue("id")) {
		w.WriteHeader(http.StatusNotFound)
		return
	}
	_, _ = io.WriteString(w, r.PathValue("id"))
}

// follow takes entries from the primary, and answers with the offset that it needs next.
func (m *member) follow(sent snapshot) (snapshot, bool) {
	m.mu.Lock()
	defer m.mu.Unlock()
	if sent.Term < m.promised {
		return snapshot{}, false
	}
	m.promised, m.leading = sent.Term, false
	if sent.Term != m.log.Term {
		if sent.From > 0 {
			return snapshot{}, true
		}
		m.log = snapshot{Term: sent.Term}
	}
	if known := len(m.log.Entries) - sent.From; known >= 0 && known < len(sent.Entries) {
		m.log.Entries = append(m.log.Entries, sent.Entries[known:]...)
	}
	return snapshot{From: len(m.log.Entries)}, true
}

// promise shuts out the primaries before that term, and answers with the whole log.
func (m *member) promise(asked snapshot) (snapshot, bool) {
	m.mu.Lock()
	defer m.mu.Unlock()
	if asked.Term > m.promised {
		m.promised, m.leading = asked.Term, false
	}
	return snapshot{Term: m.log.Term, Entries: slices.Clone(m.log.Entries)}, true
}

// newest returns the most recent log, and whether enough members answered for it to have every replicated entry.
func (m *member) newest(term int, peers []string) (snapshot, bool) {
	best, _ := m.promise(snapshot{Term: term})
	answers, withLog := 1, min(best.Term, 1)
	for _, peer := range peers {
		if log, ok := m.call(peer+"/promise", snapshot{Term: term}); ok {
			answers, withLog = answers+1, withLog+min(log.Term, 1)
			if log.Term > best.Term || log.Term == best.Term && len(log.Entries) > len(best.Entries) {
				best = log
			}
		}
	}
	return best, withLog > groupSize/2 || answers == groupSize
}

// takeOver makes the member the primary of a term for which it holds the Lease.
func (m *member) takeOver(term int, peers []string) bool {
	log, complete := m.newest(term, peers)
	m.mu.Lock()
	defer m.mu.Unlock()
	if complete && m.promised == term {
		m.log, m.leading, m.replicated, m.heard = snapshot{Term: term, Entries: log.Entries}, true, 0, m.now()
	}
	return m.leading
}

// push sends a follower the entries from an offset on, and returns the offset that the follower needs next.
func (m *member) push(peer string, from int) int {
	m.mu.Lock()
	from = min(from, len(m.log.Entries))
	sent, leading := snapshot{m.log.Term, from, slices.Clone(m.log.Entries[from:])}, m.leading
	m.mu.Unlock()
	if !leading {
		return 0
	}
	answer, ok := m.call(peer+"/append", sent)
	if !ok {
		return from
	}
	m.mu.Lock()
	defer m.mu.Unlock()
	if m.log.Term == sent.Term {
		m.replicated, m.heard = max(m.replicated, answer.From), m.now()
	}
	return answer.From
}

func (m *member) call(url string, request snapshot) (answer snapshot, ok bool) {
	body, _ := json.Marshal(request)
	response, err := m.client.Post(url, "application/json", bytes.NewReader(body))
	if err != nil {
		return answer, false
	}
	defer response.Body.Close()
	ok = response.StatusCode == http.StatusOK && json.NewDecoder(response.Body).Decode(&answer) == nil
	return answer, ok
}

func peerCall(serve func(snapshot) (snapshot, bool)) http.HandlerFunc {
	return func(w http.ResponseWriter, r *http.Request) {
		var request snapshot
		if err := json.NewDecoder(r.Body).Decode(&request); err != nil || request.From < 0 {
			http.Error(w, "invalid request", http.StatusBadRequest)
			return
		}
		answer, ok := serve(request)
		if !ok {
			w.WriteHeader(http.StatusConflict)
		}
		_ = json.NewEncoder(w).Encode(answer)
	}
}
