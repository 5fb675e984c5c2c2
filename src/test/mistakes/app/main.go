// The HTTP server that all stacks in this directory run. The README lists its variables.
package main

import (
	"bufio"
	"bytes"
	"context"
	"fmt"
	"io"
	"log"
	"net"
	"net/http"
	"os"
	"os/signal"
	"path/filepath"
	"strconv"
	"sync"
	"syscall"
	"time"
)

func main() {
	if len(os.Args) > 1 { // a preStop hook that flushes
		time.Sleep(must(time.ParseDuration(os.Getenv("FLUSH_TIME"))))
		return
	}
	server := http.Server{Addr: ":8080"}
	stop := make(chan os.Signal, 1)
	signal.Notify(stop, syscall.SIGTERM)
	go func() {
		log.Printf("stopping: %v", <-stop)
		server.Shutdown(context.Background())
		os.Exit(0)
	}()
	log.Print("starting")
	if dir := os.Getenv("DATA_DIR"); dir != "" {
		serveItems(dir)
	}
	if text := os.Getenv("WARM_UP"); text != "" {
		time.Sleep(must(time.ParseDuration(text)))
	}
	call := func() error { return nil }
	if url := os.Getenv("BACKEND_URL"); url != "" {
		call = perRequest(url)
	} else if address := os.Getenv("BACKEND_ADDR"); address != "" {
		call = overOneConnection(address)
	} else if cost := os.Getenv("CPU_TIME"); cost != "" {
		call = computing(must(time.ParseDuration(cost)))
	}
	if size := os.Getenv("POOL_SIZE"); size != "" {
		call = leakingPool(must(strconv.Atoi(size)), call)
	}
	page := func(w http.ResponseWriter, r *http.Request) {
		if err := call(); err != nil {
			log.Printf("ERROR GET %s: %v", r.URL.Path, err)
			http.Error(w, "unavailable", http.StatusServiceUnavailable)
			return
		}
		fmt.Fprintln(w, "ok")
	}
	http.HandleFunc("GET /{$}", page)
	http.HandleFunc("GET /status", page)
	http.HandleFunc("GET /healthz", func(http.ResponseWriter, *http.Request) {})
	log.Print("listening on :8080")
	if err := server.ListenAndServe(); err != http.ErrServerClosed {
		log.Fatal(err)
	}
	select {} // until the last request is answered
}

// serveItems keeps one file for each item. A lock admits one process to the directory.
func serveItems(dir string) {
	lock := must(syscall.Open(filepath.Join(dir, "lock"), syscall.O_CREAT|syscall.O_RDWR, 0o600))
	if err := syscall.Flock(lock, syscall.LOCK_EX|syscall.LOCK_NB); err != nil {
		log.Fatalf("FATAL cannot lock %s: %v", dir, err)
	}
	if size := os.Getenv("INDEX_MIB"); size != "" && len(must(filepath.Glob(filepath.Join(dir, "item-*")))) > 0 {
		log.Print("indexing the items")
		io.Discard.Write(bytes.Repeat([]byte{1}, must(strconv.Atoi(size))<<20))
	}
	if os.Getenv("SCHEMA") == "create" {
		log.Print("dropping and creating the schema")
		for _, item := range must(filepath.Glob(filepath.Join(dir, "item-*"))) {
			os.Remove(item)
		}
	}
	file := func(r *http.Request) string { return filepath.Join(dir, "item-"+filepath.Base(r.PathValue("id"))) }
	http.HandleFunc("PUT /items/{id}", func(w http.ResponseWriter, r *http.Request) {
		body, err := io.ReadAll(r.Body)
		// A kill between creating and writing the item itself would leave it empty.
		incoming := file(r) + ".new"
		if err == nil {
			err = os.WriteFile(incoming, body, 0o600)
		}
		if err == nil {
			err = os.Rename(incoming, file(r))
		}
		if err != nil {
			log.Printf("ERROR PUT %s: %v", r.URL.Path, err)
			http.Error(w, "not stored", http.StatusInternalServerError)
		}
	})
	http.HandleFunc("GET /items/{id}", func(w http.ResponseWriter, r *http.Request) { http.ServeFile(w, r, file(r)) })
}

func perRequest(url string) func() error {
	client := http.Client{Timeout: 700 * time.Millisecond, Transport: &http.Transport{DisableKeepAlives: true}}
	return func() error { return check(client.Get(url)) }
}

// overOneConnection connects at the start, and never again.
func overOneConnection(address string) func() error {
	connection, err := net.DialTimeout("tcp", address, time.Second)
	for ; err != nil; connection, err = net.DialTimeout("tcp", address, time.Second) {
		log.Printf("waiting for %s", address)
		time.Sleep(time.Second)
	}
	answers := bufio.NewReader(connection)
	var turn sync.Mutex
	return func() error {
		turn.Lock()
		defer turn.Unlock()
		connection.SetDeadline(time.Now().Add(time.Second))
		if _, err := fmt.Fprintf(connection, "GET / HTTP/1.1\r\nHost: %s\r\n\r\n", address); err != nil {
			return err
		}
		return check(http.ReadResponse(answers, nil))
	}
}

func check(answer *http.Response, err error) error {
	if err != nil {
		return err
	}
	defer answer.Body.Close()
	if answer.StatusCode != http.StatusOK {
		return fmt.Errorf("backend answered %s", answer.Status)
	}
	_, err = io.Copy(io.Discard, answer.Body)
	return err
}

func must[T any](value T, err error) T {
	if err != nil {
		log.Fatalf("FATAL %v", err)
	}
	return value
}
