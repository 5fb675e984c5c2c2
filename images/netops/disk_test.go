package main

import (
	"errors"
	"os"
	"path/filepath"
	"syscall"
	"testing"
)

func TestAFileSystemIsSeparateOnlyIfTheNodesRootIsOnAnother(t *testing.T) {
	dir := t.TempDir()
	if separate, err := isSeparateFileSystem("/proc", dir); !separate || err != nil {
		t.Errorf("another file system: %v, %v", separate, err)
	}
	if separate, err := isSeparateFileSystem(dir, dir); separate || err != nil {
		t.Errorf("the same file system: %v, %v", separate, err)
	}
	if separate, err := isSeparateFileSystem(dir, filepath.Join(dir, "gone")); separate || err == nil {
		t.Errorf("a missing root: %v, %v", separate, err)
	}
}

func TestFillRefusesASymbolicLink(t *testing.T) {
	// The link leads to a directory, so nothing is filled even if it is followed.
	link := filepath.Join(t.TempDir(), fillerFile)
	if err := os.Symlink(".", link); err != nil {
		t.Fatal(err)
	}
	if err := fill(link); !errors.Is(err, syscall.ELOOP) {
		t.Errorf("got %v", err)
	}
}
