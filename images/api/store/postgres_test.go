package store

import (
	"context"
	"errors"
	"log/slog"
	"net"
	"strings"
	"testing"
	"time"

	"github.com/jackc/pgx/v5"
	"github.com/jackc/pgx/v5/pgconn"
	"github.com/jackc/pgx/v5/pgproto3"
)

func TestErrorsSayWhetherAnythingCanHaveBeenWritten(t *testing.T) {
	lost := errors.New("unexpected EOF")
	for name, c := range map[string]struct{ given, want error }{
		"none":           {nil, nil},
		"no row":         {pgx.ErrNoRows, ErrNotFound},
		"slug taken":     {&pgconn.PgError{Code: "23505", Detail: "Key (slug)=(a) already exists."}, ErrDuplicate},
		"other refusal":  {&pgconn.PgError{Code: "25006"}, &pgconn.PgError{Code: "25006"}},
		"answer lost":    {lost, lost},
		"not confirmed":  {ErrNotConfirmed, ErrNotConfirmed},
		"cannot connect": {&pgconn.ConnectError{}, ErrUnavailable},
	} {
		t.Run(name, func(t *testing.T) {
			got := classified(c.given)
			var refusal *pgconn.PgError
			if errors.Is(got, c.want) || errors.As(c.want, &refusal) && errors.As(got, &refusal) && !errors.Is(got, ErrDuplicate) {
				return
			}
			t.Errorf("want %v, got %v", c.want, got)
		})
	}
}

func TestWhatCannotBeAnIdIsNotAskedFor(t *testing.T) {
	id := "0f8fad5b-d9cb-469f-a165-70867728950e"
	if got := onlyUUIDs("default", id, "", strings.ReplaceAll(id, "-", ""), strings.ReplaceAll(id, "-", "_"), id[1:]); got != id+","+id {
		t.Errorf("got %q", got)
	}
}

// A server whose database is down must start, say so, and stop when it is told to.
func TestADatabaseThatIsDownNeitherHangsNorEndsTheServer(t *testing.T) {
	database, err := Open(Address{Host: "127.0.0.1", Port: 1, Database: "aeterna", Username: "aeterna", Password: "x", Client: "test"})
	if err != nil {
		t.Fatal(err)
	}
	defer database.Close()
	ctx, cancel := context.WithTimeout(context.Background(), 300*time.Millisecond)
	defer cancel()
	if err := database.Ping(ctx); !errors.Is(err, ErrUnavailable) {
		t.Errorf("ping: want %v, got %v", ErrUnavailable, err)
	}
	if _, _, err := database.Create(ctx, "a", "A"); !errors.Is(err, ErrUnavailable) {
		t.Errorf("create: want %v, got %v", ErrUnavailable, err)
	}
	if err := database.Migrate(ctx, slog.New(slog.DiscardHandler)); !errors.Is(err, context.DeadlineExceeded) {
		t.Errorf("migrate: want it to try until it is stopped, got %v", err)
	}
}

// PostgreSQL calls a commit a success that is cancelled while it waits for a standby.
func TestAStatementThatIsGivenUpIsNotCancelled(t *testing.T) {
	listener, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	defer listener.Close()
	seen := make(chan string, 10)
	go hang(listener, seen)
	port := listener.Addr().(*net.TCPAddr).Port
	database, err := Open(Address{Host: "127.0.0.1", Port: uint16(port), Database: "aeterna", Username: "aeterna", Password: "x", Client: "test"})
	if err != nil {
		t.Fatal(err)
	}
	defer database.Close()
	ctx, cancel := context.WithTimeout(context.Background(), 300*time.Millisecond)
	defer cancel()
	if _, _, err := database.Create(ctx, "a", "A"); !errors.Is(err, context.DeadlineExceeded) {
		t.Errorf("create: want %v, got %v", context.DeadlineExceeded, err)
	}
	// pgx cancels first, and then leaves.
	if got := <-seen; got != "left" {
		t.Errorf("want the connection closed, got %s", got)
	}
}

// hang is a server that lets everybody in and answers no statement.
func hang(listener net.Listener, seen chan<- string) {
	for {
		conn, err := listener.Accept()
		if err != nil {
			return
		}
		go func() {
			defer conn.Close()
			backend := pgproto3.NewBackend(conn, conn)
			if begin, err := backend.ReceiveStartupMessage(); err != nil {
				return
			} else if _, cancels := begin.(*pgproto3.CancelRequest); cancels {
				seen <- "a request to cancel"
				return
			}
			backend.Send(&pgproto3.AuthenticationOk{})
			backend.Send(&pgproto3.BackendKeyData{ProcessID: 1, SecretKey: []byte{0, 0, 0, 2}})
			backend.Send(&pgproto3.ReadyForQuery{TxStatus: 'I'})
			if backend.Flush() != nil {
				return
			}
			for {
				message, err := backend.Receive()
				if err != nil {
					return
				}
				if _, leaves := message.(*pgproto3.Terminate); leaves {
					seen <- "left"
					return
				}
			}
		}()
	}
}
