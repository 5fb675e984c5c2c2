package main

import (
	"bytes"
	"errors"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"reflect"
	"strings"
	"testing"
	"time"

	"golang.org/x/sys/unix"
)

// testNode is a directory that stands for a node's root.
type testNode struct {
	t             *testing.T
	root, storage string
	requests      []uint
}

func newTestNode(t *testing.T) *testNode {
	n := &testNode{t: t, root: t.TempDir()}
	n.storage = filepath.Join(n.root, volumeDir)
	n.must(os.MkdirAll(filepath.Join(n.storage, "data"), 0o755))
	n.must(os.WriteFile(n.path("data.ext4"), nil, 0o600))
	return n
}

func (n *testNode) must(err error) {
	n.t.Helper()
	if err != nil {
		n.t.Fatal(err)
	}
}

func (n *testNode) path(name string) string { return filepath.Join(n.storage, name) }

func (n *testNode) run(command ...string) {
	n.t.Helper()
	if output, err := exec.Command(command[0], command[1:]...).CombinedOutput(); err != nil {
		n.t.Fatalf("%v: %v: %s", command, err, output)
	}
}

// mountNew mounts a new image on the volume's directory.
func (n *testNode) mountNew(image, features string) {
	n.t.Helper()
	_, noTool := exec.LookPath("mkfs.ext4")
	if unix.Access("/dev/loop-control", unix.W_OK) != nil || os.Geteuid() != 0 || noTool != nil {
		n.t.Skip("needs root, loop devices and mkfs.ext4")
	}
	n.run("truncate", "-s", "32M", n.path(image))
	n.run("mkfs.ext4", "-qF", "-m", "0", "-O", features, n.path(image))
	if output, err := exec.Command("mount", "-o", "loop", n.path(image), n.path("data")).CombinedOutput(); err != nil {
		n.t.Skipf("cannot mount a loop device here: %s", output)
	}
	n.t.Cleanup(func() { _ = unix.Unmount(n.path("data"), unix.MNT_DETACH) })
}

func (n *testNode) reboot() {
	n.run("umount", n.path("data"))
	n.run("mount", "-o", "loop", n.path("data.ext4"), n.path("data"))
}

func (n *testNode) record(_ int, request uint, _ *uint32) error {
	n.requests = append(n.requests, request)
	return nil
}

func (n *testNode) volumes(ioctl ioctlFunc) ([]*volume, error) {
	root, err := os.OpenRoot(n.root)
	n.must(err)
	defer root.Close()
	return volumesBelow(root, "", ioctl)
}

func (n *testNode) volume(ioctl ioctlFunc) *volume {
	n.t.Helper()
	volumes, err := n.volumes(ioctl)
	n.must(err)
	n.t.Cleanup(volumes[0].close)
	return volumes[0]
}

// onOwnImage passes ioctls to the kernel only for the loop device that the test has mounted, even if the verification
// is broken.
func (n *testNode) onOwnImage(fd int, request uint, argument *uint32) error {
	var stat unix.Stat_t
	err := unix.Fstat(fd, &stat)
	device, unknown := exec.Command("losetup", "--noheadings", "--output", "MAJ:MIN", "--associated", n.path("data.ext4")).Output()
	if err != nil || unknown != nil || strings.Join(strings.Fields(string(device)), "") != deviceNumbers(stat.Dev) {
		return errors.New("not the test's own image")
	}
	return kernelIoctl(fd, request, argument)
}

func TestNoIoctlReachesAnUnverifiedVolume(t *testing.T) {
	for name, c := range map[string]struct {
		prepare func(n *testNode)
		refusal string
	}{
		"a plain directory": {func(*testNode) {}, "the node's own file systems"},
		"a link to a directory": {func(n *testNode) {
			n.must(errors.Join(os.Remove(n.path("data")), os.Symlink(n.t.TempDir(), n.path("data"))))
		}, "opening data"},
		"another kind of device": {func(n *testNode) {
			if unix.Mount("none", n.path("data"), "tmpfs", 0, "") != nil {
				n.t.Skip("needs permission to mount")
			}
			n.t.Cleanup(func() { _ = unix.Unmount(n.path("data"), unix.MNT_DETACH) })
		}, "not on a loop device"},
		"the loop device of another file": {func(n *testNode) { n.mountNew("other.img", "has_journal") }, "not backed by"},
		"a replaced file": {func(n *testNode) {
			n.mountNew("data.ext4", "has_journal")
			n.run("cp", n.path("data.ext4"), n.path("copy"))
			n.must(os.Rename(n.path("copy"), n.path("data.ext4")))
		}, "not backed by"},
		"a link to the backing file": {func(n *testNode) {
			n.mountNew("other.img", "has_journal")
			n.must(errors.Join(os.Remove(n.path("data.ext4")), os.Symlink("other.img", n.path("data.ext4"))))
		}, "opening data.ext4"},
		"a volume that the node itself uses": {func(n *testNode) {
			n.mountNew("data.ext4", "has_journal")
			n.must(os.Symlink("lib/rancher/k3s/storage/data", filepath.Join(n.root, "var/log")))
		}, "the node's own file systems"},
		"no journal": {func(n *testNode) { n.mountNew("data.ext4", "^has_journal") }, "no journal"},
	} {
		t.Run(name, func(t *testing.T) {
			n := newTestNode(t)
			c.prepare(n)

			volumes, err := n.volumes(n.record)
			defer closeVolumes(volumes)
			for _, v := range volumes {
				_, _ = dropUnsynced(canaryOn(t, v), later()), v.stallWhile(func() bool { return false }, io.Discard)
			}

			if err == nil || !strings.Contains(err.Error(), c.refusal) || len(n.requests) > 0 {
				t.Errorf("got %v and the requests %x", err, n.requests)
			}
		})
	}
}

func TestAnIoctlUsesTheVerifiedDescriptorAfterAnUnmount(t *testing.T) {
	n := newTestNode(t)
	n.mountNew("data.ext4", "has_journal")
	var reached unix.Stat_t
	v := n.volume(func(fd int, _ uint, _ *uint32) error { return unix.Fstat(fd, &reached) })
	n.must(unix.Unmount(n.path("data"), unix.MNT_DETACH))

	n.must(dropUnsynced(canaryOn(t, v), later()))

	if reached.Dev != v.device || unix.Major(reached.Dev) != loopMajor {
		t.Errorf("the request reached the device %s", deviceNumbers(reached.Dev))
	}
}

func TestOnlyAShutdownWithoutAFlushLeavesTheSyncedCanary(t *testing.T) {
	for name, c := range map[string]struct {
		shutDown      func(n *testNode, fd int, argument *uint32) error
		full          bool
		canary, lines string
	}{
		"a power cut":   {shutDown: realShutdown, canary: canarySynced, lines: "synced\n"},
		"a full volume": {shutDown: realShutdown, full: true, canary: canarySynced, lines: "synced\n"},
		"no shutdown": {
			shutDown: func(*testNode, int, *uint32) error { return nil }, canary: canaryUnsynced, lines: "synced\ncached\n",
		},
		"a flush first": {shutDown: func(n *testNode, fd int, argument *uint32) error {
			return errors.Join(unix.Syncfs(fd), realShutdown(n, fd, argument))
		}, canary: canaryUnsynced, lines: "synced\ncached\n"},
	} {
		t.Run(name, func(t *testing.T) {
			n := newTestNode(t)
			n.mountNew("data.ext4", "has_journal")
			if c.full {
				n.must(os.WriteFile(n.path("data/log"), []byte("synced\n"), 0o600))
				n.must(fill(n.path("data/filler")))
			}
			log, err := os.OpenFile(n.path("data/log"), os.O_CREATE|os.O_WRONLY, 0o600)
			n.must(err)
			_, synced := log.WriteString("synced\n")
			n.must(errors.Join(synced, log.Sync()))
			v := n.volume(func(fd int, _ uint, argument *uint32) error { return c.shutDown(n, fd, argument) })
			planted := canaryOn(t, v)
			n.must(planted.plantUnlessStalled())
			_, cached := log.WriteString("cached\n")
			n.must(errors.Join(cached, log.Close()))
			before, _ := filepath.Glob(n.path("data/*"))

			n.must(dropUnsynced(planted, later()))
			if v.isShutDown() == (name == "no shutdown") {
				t.Errorf("shut down: %v", v.isShutDown())
			}
			planted.close()
			v.close()
			n.reboot()

			value, err := readCanary(n.volume(n.record))
			lines, _ := os.ReadFile(n.path("data/log"))
			after, _ := filepath.Glob(n.path("data/*"))
			if err != nil || value != c.canary || string(lines) != c.lines || !reflect.DeepEqual(before, after) {
				t.Errorf("got the canary %q (%v), the lines %q and the files %v", value, err, lines, after)
			}
		})
	}
}

func TestNoCutFollowsTheDeadline(t *testing.T) {
	n := newTestNode(t)
	n.mountNew("data.ext4", "has_journal")

	err := dropUnsynced(canaryOn(t, n.volume(n.record)), time.Time{})

	if !errors.Is(err, errTooLate) || len(n.requests) > 0 {
		t.Errorf("got %v and the requests %x", err, n.requests)
	}
}

func canaryOn(t *testing.T, v *volume) *canary {
	c := &canary{volume: v}
	t.Cleanup(c.close)
	return c
}

func later() time.Time { return time.Now().Add(time.Hour) }

func realShutdown(n *testNode, fd int, argument *uint32) error {
	return n.onOwnImage(fd, ext4Shutdown, argument)
}

func TestAnUnsyncedBlockThatSurvivedIsFoundWithoutTheAttribute(t *testing.T) {
	n := newTestNode(t)
	n.mountNew("data.ext4", "has_journal")
	v := n.volume(n.record)
	if value, err := readCanary(v); value != canaryMissing {
		t.Fatalf("got %q, %v", value, err)
	}
	c := canaryOn(t, v)
	n.must(c.plant())

	n.must(errors.Join(c.overwrite(), c.file.Sync(), c.setAttribute(canarySynced)))

	if value, err := readCanary(v); value != canaryUnsynced {
		t.Errorf("got %q, %v", value, err)
	}
}

func TestAWriteBlocksDuringAStallAndOnlyThen(t *testing.T) {
	n := newTestNode(t)
	n.mountNew("data.ext4", "has_journal")
	v := n.volume(n.onOwnImage)
	var seen []bool
	probe := func() bool {
		blocked, err := v.blocksWrites()
		seen = append(seen, blocked && err == nil)
		return false
	}

	probe()
	n.must(v.stallWhile(probe, &bytes.Buffer{}))
	probe()
	// The reader of the result is gone.
	reader, gone := io.Pipe()
	reader.Close()
	writeErr := v.stallWhile(func() bool { return true }, gone)
	probe()

	if !reflect.DeepEqual(seen, []bool{false, true, false, false}) || writeErr == nil || v.thaw() != nil {
		t.Errorf("blocked: %v; without a reader: %v", seen, writeErr)
	}
}

func TestOnlyWritableMountsThatOutlastARebootAreListed(t *testing.T) {
	mountinfo := `1 0 0:90 / / rw,relatime - overlay overlay rw
2 1 0:91 / /proc rw - proc proc rw
3 1 7:3 /sub /my\040data rw,noatime - ext4 /dev/loop3 rw
4 1 254:0 /x/empty-dir /scratch rw - ext4 /dev/vda rw
5 1 254:0 /x/configmap /config ro - ext4 /dev/vda rw
6 1 254:0 /x/hosts /etc/hosts rw - ext4 /dev/vda rw
7 1 254:0 /x/log /dev/termination-log rw - ext4 /dev/vda rw
8 1 0:95 / /memory rw - tmpfs tmpfs rw
`
	got := dataMounts("p", mountinfo, map[string]string{"7:3": "pvc-1"})
	if want := []podMount{{"p", "/my data", "pvc-1", 0, false}, {"p", "/scratch", "", 0, false}}; !reflect.DeepEqual(got, want) {
		t.Errorf("got %v", got)
	}
}
