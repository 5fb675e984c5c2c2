package main

import (
	"errors"
	"os"
	"path/filepath"
	"testing"
	"time"
)

func inspected(root, path string) podMount {
	mount := podMount{Path: path}
	mount.inspect(root)
	return mount
}

func TestAMountHasKeysIfARecentFileHasOne(t *testing.T) {
	const key = "chaos-3f2a91c0-mjuqyo00-00000042"
	for _, c := range []struct {
		name, content string
		age           time.Duration
		want          bool
	}{
		{"wal", "\x00" + key + "\xff", 0, true},
		{key + ".json", "", 0, true},
		{"wal", key, time.Hour, false},
		{"server.log", "chaos-free", 0, false},
	} {
		root := t.TempDir()
		path, at := filepath.Join(root, "data", c.name), time.Now().Add(-c.age)
		if err := errors.Join(os.Mkdir(root+"/data", 0o755), os.WriteFile(path, []byte(c.content), 0o644), os.Chtimes(path, at, at)); err != nil {
			t.Fatal(err)
		}
		if got := inspected(root, "/data").HasKeys; got != c.want {
			t.Errorf("%+v: got %v", c, got)
		}
	}
}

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

	if hours := inspected(root, "/data").IdleMillis / time.Hour.Milliseconds(); hours != 2 {
		t.Errorf("/data has been idle for %d hours", hours)
	}
	if idle := inspected(root, "/scratch").IdleMillis; idle != -1 {
		t.Errorf("/scratch has been idle for %d ms", idle)
	}
}
