package main

import (
	"errors"
	"os"
	"path/filepath"
	"testing"
)

const bridgeSetting = "proc/sys/net/bridge/bridge-nf-call-iptables"

func TestAPresentBridgeFilterIsNotLoadedAgain(t *testing.T) {
	for _, file := range []string{bridgeSetting, "sys/module/br_netfilter"} {
		root := t.TempDir()
		if err := os.MkdirAll(filepath.Join(root, file), 0o755); err != nil {
			t.Fatal(err)
		}
		got := ensureBridgeFilter(root, func() error {
			t.Errorf("with %s, the module was loaded", file)
			return nil
		})
		if got.State != "present" {
			t.Errorf("with %s: %+v", file, got)
		}
	}
}

func TestAMissingBridgeFilterIsLoaded(t *testing.T) {
	root := t.TempDir()
	got := ensureBridgeFilter(root, func() error { return os.MkdirAll(filepath.Join(root, bridgeSetting), 0o755) })
	if got.State != "loaded" {
		t.Errorf("got %+v", got)
	}
}

func TestABridgeFilterThatCannotBeLoadedIsReportedWithTheReason(t *testing.T) {
	got := ensureBridgeFilter(t.TempDir(), func() error { return errors.New("not permitted") })
	if want := (bridgeFilterReport{"missing", "not permitted"}); got != want {
		t.Errorf("got %+v", got)
	}
	if got := ensureBridgeFilter(t.TempDir(), func() error { return nil }); got.State != "missing" {
		t.Errorf("after a modprobe without effect: %+v", got)
	}
}
