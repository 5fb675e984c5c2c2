package main

import (
	"errors"
	"io"
	"os"
	"os/exec"
	"strings"
	"testing"
	"time"

	"golang.org/x/sys/unix"
)

func createdVolume(t *testing.T) (*testNode, nodeStorage) {
	n := newTestNode(t)
	n.mountNew("data.ext4", "has_journal")
	n.run("umount", n.path("data"))
	node := nodeStorage{n.root, n.onOwnImage, func(time.Duration) { time.Sleep(time.Millisecond) }}
	n.must(node.create("data"))
	return n, node
}

func (n *testNode) requireOneLoopDevice() {
	n.t.Helper()
	listed, err := exec.Command("losetup", "--associated", n.path("data.ext4")).Output()
	if err != nil || strings.Count(string(listed), "\n") != 1 {
		n.t.Fatalf("loop devices: %q, %v", listed, err)
	}
}

func TestANewVolumeIsEmptyWritableAndMountedOnce(t *testing.T) {
	n, node := createdVolume(t)
	n.must(errors.Join(node.create("data"), node.mountAll()))
	n.requireOneLoopDevice()
	entries, _ := os.ReadDir(n.path("data"))
	if info, _ := os.Stat(n.path("data")); len(entries) != 0 || info.Mode().Perm() != 0o777 {
		t.Errorf("entries %v, mode %v", entries, info.Mode())
	}
	n.must(node.remove("data"))
	if left, _ := os.ReadDir(n.storage); len(left) != 0 {
		t.Errorf("left: %v", left)
	}
}

func TestABootRestoresAVolumeWithItsSyncedData(t *testing.T) {
	for name, request := range map[string]uint{"after a power cut": ext4Shutdown, "after a kill during a stall": fsFreeze} {
		t.Run(name, func(t *testing.T) {
			n, node := createdVolume(t)
			n.must(os.WriteFile(n.path("data/kept"), []byte("synced"), 0o600))
			n.must(node.withVolume("data", func(v *volume) error { return errors.Join(unix.Syncfs(v.fd()), v.request(request, noLogFlush)) }))
			n.must(unix.Unmount(n.path("data"), 0))

			n.must(node.mountAll())

			n.requireOneLoopDevice()
			if kept, err := os.ReadFile(n.path("data/kept")); string(kept) != "synced" {
				t.Errorf("read %q, %v", kept, err)
			}
			n.must(os.WriteFile(n.path("data/new"), nil, 0o600))
		})
	}
}

func TestABootNeverAttachesAnImageThatIsStillInUse(t *testing.T) {
	n, node := createdVolume(t)
	n.volume(n.record) // stays open
	n.must(unix.Unmount(n.path("data"), unix.MNT_DETACH))
	node.sleep, node.ioctl = func(time.Duration) {}, n.record
	if err := node.mountAll(); err == nil || !strings.Contains(err.Error(), "still in use") {
		t.Errorf("got %v", err)
	}
	n.requireOneLoopDevice()
}

func TestOnlyAVolumeCanBeRemoved(t *testing.T) {
	other := t.TempDir()
	for _, directory := range []string{other, volumeDir + "/../../../../.." + other} {
		if err := runVolume([]string{"remove", directory}, io.Discard); !errors.As(err, &usageError{}) {
			t.Errorf("%s: got %v", directory, err)
		}
	}
}
