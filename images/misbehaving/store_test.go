package main

import (
	"context"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"
	"time"
)

func TestABehaviourBeginsWhenAReplicaDies(t *testing.T) {
	now := time.Unix(1000, 0)
	handler := newStore(func() time.Time { return now }).handler()
	send := func(request *http.Request) *httptest.ResponseRecorder {
		recorder := httptest.NewRecorder()
		handler.ServeHTTP(recorder, request)
		return recorder
	}
	write := func(id string) int {
		return send(httptest.NewRequest("POST", "/orders", strings.NewReader(id))).Code
	}
	gone, cancel := context.WithCancel(context.Background())
	cancel()

	if code := send(httptest.NewRequest("GET", "/arm?behaviour=typo", nil)).Code; code != http.StatusNotFound {
		t.Fatalf("an unknown behaviour got %d", code)
	}
	send(httptest.NewRequest("GET", "/arm?behaviour=loses-writes", nil))
	now = now.Add(5 * time.Second)
	write("before")
	send(httptest.NewRequestWithContext(gone, "GET", "/attach", nil))
	now = now.Add(5 * time.Second)
	if code := write("lost"); code != http.StatusOK {
		t.Fatalf("the lost write got %d", code)
	}
	now = now.Add(time.Second)
	write("after")

	if listed := send(httptest.NewRequest("GET", "/orders", nil)).Body.String(); listed != "before\nafter\n" {
		t.Fatalf("listed %q", listed)
	}
}
