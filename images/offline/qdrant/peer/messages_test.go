package peer

import (
	"log/slog"
	"net"
	"net/http"
	"net/http/httptest"
	"sync/atomic"
	"testing"
	"time"

	"go.etcd.io/raft/v3/raftpb"
)

// A peer that votes for the first time needs no new connection: the name server may have died with the leader.
func TestMessagesTakeTheConnectionsThatAreThere(t *testing.T) {
	var opened atomic.Int32
	other := httptest.NewUnstartedServer(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) { _, _ = w.Write([]byte("{}")) }))
	other.Config.ConnState = func(_ net.Conn, state http.ConnState) {
		if state == http.StateNew {
			opened.Add(1)
		}
	}
	other.Start()
	defer other.Close()
	ctx := t.Context()
	peer, err := New(ctx, Settings{Folder: t.TempDir(), TickPeriod: time.Second, MessageTicks: 10, CompactEntries: 128, Log: slog.Default()})
	if err != nil {
		t.Fatal(err)
	}

	if err := peer.calls.ask(ctx, other.URL, "/anything", struct{}{}, nil); err != nil {
		t.Fatal(err)
	}
	if err := peer.messages.post(other.URL, []*raftpb.Message{{Type: raftpb.MsgPreVoteResp.Enum()}}, false); err != nil {
		t.Fatal(err)
	}
	if opened.Load() != 1 {
		t.Errorf("%d connections were opened, not one", opened.Load())
	}
}
