package main

import (
	"errors"
	"os"
	"path/filepath"
	"testing"
	"time"
)

func TestAMountIsIdleSinceItsNewestFileWasModified(t *testing.T) {
	root := t.TempDir()
	write := func(name string, age time.Duration) {
		path, at := filepath.Join(root, name), time.Now().Add(-age)
		if err := errors.Join(os.MkdirAll(filepath.Dir(path), 0o755), os.WriteFile(path, nil, 0o644), os.Chtimes(path, at, at)); err != nil {
			t.Fatal(err)
		}
	}
	write("data/old", 5*time.Hour)
	write("data/wal/new", 2*time.Hour)
	write("other/newest", 0)
	if err := errors.Join(os.Mkdir(root+"/scratch", 0o755), os.Symlink("../other", root+"/scratch/link")); err != nil {
		t.Fatal(err)
	}

	if hours := idleMillis(root, "/data") / time.Hour.Milliseconds(); hours != 2 {
		t.Errorf("/data has been idle for %d hours", hours)
	}
	if idle := idleMillis(root, "/scratch"); idle != -1 {
		t.Errorf("/scratch has been idle for %d ms", idle)
	}
}
