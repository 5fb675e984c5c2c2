package main

import (
	"context"
	"fmt"
	"io"
	"maps"
	"os"
	"path"
	"strings"
	"testing"
	"time"
)

const (
	waitingPod = "07ed921b-6610-4a50-9b03-95fbee8c7368"
	otherPod   = "59346534-9cf0-4ff6-bfa9-75b1901195de"
)

// fakeKernel has the files of one node.
type fakeKernel struct {
	t       *testing.T
	root    string
	sampler *waitSampler
	now     int64
}

func newFakeKernel(t *testing.T) *fakeKernel {
	k := &fakeKernel{t: t, root: t.TempDir()}
	k.sampler = newWaitSampler(path.Join(k.root, "proc"))
	k.sampler.nodes["node"] = path.Join(k.root, "node")
	t.Cleanup(k.sampler.threads.close)
	return k
}

func (k *fakeKernel) write(file, text string) {
	k.t.Helper()
	file = path.Join(k.root, file)
	if err := os.MkdirAll(path.Dir(file), 0o755); err != nil {
		k.t.Fatal(err)
	}
	if err := os.WriteFile(file, []byte(text), 0o644); err != nil {
		k.t.Fatal(err)
	}
}

func (k *fakeKernel) thread(tid, ranMillis, waitedMillis int) {
	k.write(fmt.Sprintf("proc/%d/task/%[1]d/schedstat", tid), fmt.Sprintf("%d %d 7\n", ranMillis*1e6, waitedMillis*1e6))
}

func (k *fakeKernel) aSecondLater() waitReport {
	k.now += int64(time.Second)
	return k.sampler.sample(k.now)
}

func (k *fakeKernel) expect(pods, daemons map[string]int64) {
	k.t.Helper()
	if report := k.aSecondLater(); !maps.Equal(report.Pods, pods) || !maps.Equal(report.Daemons, daemons) {
		k.t.Errorf("got %+v, want pods %v and daemons %v", report, pods, daemons)
	}
}

func TestWaitsAreWallClockTimePerPodAndNode(t *testing.T) {
	k := newFakeKernel(t)
	k.write("node/tasks", "1\n")
	k.write("node/kubepods/burstable/pod"+waitingPod+"/app/tasks", "2\n3\n")
	k.write("node/kubepods/pod"+otherPod+"/app/tasks", "4\n")
	for tid := 1; tid <= 4; tid++ {
		k.thread(tid, 0, 5000)
	}
	k.aSecondLater()

	k.thread(1, 10, 5100)
	k.thread(2, 10, 5600)
	k.thread(3, 10, 5700)
	k.thread(4, 1000, 5001) // busy, and not waiting
	k.expect(map[string]int64{waitingPod: 700e6}, map[string]int64{"node": 100e6})

	k.thread(2, 10, 9000)
	k.expect(map[string]int64{waitingPod: 1e9}, nil)
}

func TestANewThreadCountsUnlessItIsOlderThanTheInterval(t *testing.T) {
	k := newFakeKernel(t)
	k.aSecondLater()
	k.write("node/tasks", "1\n2\n3\n")
	k.thread(1, 10, 300)
	k.thread(2, 10, 60_000)
	k.expect(nil, map[string]int64{"node": 300e6})

	k.write("node/tasks", "")
	k.expect(nil, nil)
	if open := len(k.sampler.threads.threads); open != 0 {
		t.Errorf("%d files of ended threads are open", open)
	}
}

func TestThrottlingAtAnyLevelIsNotWaiting(t *testing.T) {
	pod := "node/kubepods/pod" + waitingPod
	for _, limited := range []string{"node", pod, pod + "/app"} {
		k := newFakeKernel(t)
		k.write(pod+"/app/tasks", "2\n")
		k.thread(2, 0, 0)
		k.write(limited+"/cpu.stat", "nr_throttled 1\nthrottled_time 1000000000\n")
		k.aSecondLater()

		k.thread(2, 100, 900)
		k.write(limited+"/cpu.stat", "nr_throttled 9\nthrottled_time 1800000000\n")
		k.expect(map[string]int64{waitingPod: 100e6}, nil)
	}
}

func TestCgroupV2UsesPressureForPods(t *testing.T) {
	k := newFakeKernel(t)
	pod := "node/kubepods.slice/kubepods-pod" + strings.ReplaceAll(waitingPod, "-", "_") + ".slice"
	counters := func(waited, throttled int) {
		k.write(pod+"/cpu.pressure", fmt.Sprintf("some avg10=1.00 total=%d\nfull avg10=0.00 total=5\n", waited*1000))
		k.write(pod+"/app.scope/cpu.stat", fmt.Sprintf("usage_usec 5\nthrottled_usec %d\n", throttled*1000))
	}
	k.write("node/init/cgroup.threads", "1\n")
	k.thread(1, 0, 0)
	counters(2000, 100)
	k.aSecondLater()

	k.thread(1, 0, 250)
	counters(2600, 300)
	k.expect(map[string]int64{waitingPod: 400e6}, map[string]int64{"node": 250e6})
}

func TestStealIsAveragedOverAllCPUs(t *testing.T) {
	k := newFakeKernel(t)
	k.write("proc/stat", "cpu  100 0 100 800 0 0 0 10 7 0\ncpu0 1 2 3\n")
	k.aSecondLater()
	k.write("proc/stat", "cpu  200 0 150 800 0 0 0 60 99 0\n")
	if report := k.aSecondLater(); report.StolenNanos != 250e6 || report.EndedNanos-report.BeganNanos != 1e9 {
		t.Errorf("got %+v", report)
	}
}

func TestANodesCgroupIsDerivedFromAnyOfItsProcesses(t *testing.T) {
	for want, cgroups := range map[string]map[string]string{
		cgroupRoot + "/cpu/docker/abc":                {"cpu": "/docker/abc/kubepods/pod1", "": "/docker/abc"},
		cgroupRoot + "/system.slice/docker-abc.scope": {"": "/system.slice/docker-abc.scope/init"},
		"": {"": "/user.slice"},
	} {
		if got := cpuCgroupOf("abc", cgroups); got != want {
			t.Errorf("got %q, want %q", got, want)
		}
	}
}

func TestCPUWaitRefusesBadOptions(t *testing.T) {
	for _, args := range [][]string{{"cpuwait"}, {"cpuwait", "--container", strings.Repeat("a", 64), "--interval", "0s"}} {
		if code := dispatch(context.Background(), args, io.Discard, io.Discard); code != exitUsage {
			t.Errorf("%v ended with %d", args, code)
		}
	}
}
