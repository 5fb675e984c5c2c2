// Command misbehaving is a web service with planted defects. "store" keeps the data and decides how every request ends; "web URL" is a
// replica in front of it. "member" is a different service: one of three replicas of a ledger.
package main

import (
	"io"
	"log"
	"net/http"
	"net/http/httputil"
	"net/url"
	"os"
	"sync/atomic"
	"time"
)

func main() {
	switch {
	case len(os.Args) == 2 && os.Args[1] == "store":
		log.Fatal(http.ListenAndServe(":8080", newStore(time.Now).handler()))
	case len(os.Args) == 3 && os.Args[1] == "web":
		target, err := url.Parse(os.Args[2])
		if err != nil {
			log.Fatal(err)
		}
		log.Fatal(http.ListenAndServe(":8080", replica(target)))
	case len(os.Args) == 3 && os.Args[1] == "member" && (os.Args[2] == "fallback" || os.Args[2] == "strict"):
		member := newMember(time.Now, os.Args[2] == "fallback")
		election, err := newElection(member)
		if err != nil {
			log.Fatal(err)
		}
		go election.run()
		log.Fatal(http.ListenAndServe(":8080", member.handler()))
	default:
		log.Fatal("usage: misbehaving store | misbehaving web STORE_URL | misbehaving member fallback|strict")
	}
}

// replica forwards requests to the store. It is ready while it holds the connection by which the store notices its death.
func replica(store *url.URL) http.Handler {
	var attached atomic.Bool
	go func() {
		for {
			if answer, err := http.Get(store.JoinPath("attach").String()); err == nil {
				attached.Store(true)
				_, _ = io.Copy(io.Discard, answer.Body)
				_ = answer.Body.Close()
				attached.Store(false)
			}
			time.Sleep(200 * time.Millisecond)
		}
	}()
	proxy := httputil.NewSingleHostReverseProxy(store)
	proxy.Transport = &http.Transport{MaxIdleConnsPerHost: 256}
	// The status line of a truncated answer must reach the client before the connection ends.
	proxy.FlushInterval = -1
	proxy.ModifyResponse = func(answer *http.Response) error {
		if left, err := time.ParseDuration(answer.Header.Get(spinHeader)); err == nil {
			spin(left)
		}
		return nil
	}
	mux := http.NewServeMux()
	started := time.Now().Format(time.RFC3339Nano)
	mux.HandleFunc("/", func(w http.ResponseWriter, r *http.Request) {
		r.Header.Set(startedHeader, started)
		proxy.ServeHTTP(w, r)
	})
	mux.HandleFunc("/ready", func(w http.ResponseWriter, _ *http.Request) {
		if !attached.Load() {
			w.WriteHeader(http.StatusServiceUnavailable)
		}
	})
	return mux
}

// spin keeps a CPU busy for that long, in the background.
func spin(length time.Duration) {
	go func() {
		for until := time.Now().Add(length); time.Now().Before(until); {
		}
	}()
}
