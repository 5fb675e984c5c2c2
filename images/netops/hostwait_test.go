package main

import (
	"fmt"
	"math"
	"testing"
)

// oneBusySecond reports on two busy CPUs, and a node whose only pod waited for 800 ms.
func oneBusySecond(t *testing.T, version, usedMillis, limitMillis int, limited string) waitReport {
	k := newFakeKernel(t)
	app := "node/kubepods/pod" + waitingPod + "/app"
	k.write(app+"/tasks", "2\n")
	k.thread(2, 0, 0)
	k.write("proc/stat", "cpu  100 0 0 800 0 0 0 0\ncpu0 1\ncpu1 1\nintr 5\n")
	k.aSecondLater()
	k.thread(2, 200, 800)
	k.write("proc/stat", "cpu  300 0 0 800 0 0 0 0\ncpu0 1\ncpu1 1\nintr 5\n")
	for name, cgroup := range map[string]string{"node": "node", "pod": app + "/..", "container": app} {
		switch version {
		case 1:
			k.write(cgroup+"/cpuacct.usage", fmt.Sprintln(usedMillis*1e6))
			k.write(cgroup+"/"+quotaFile, "-1\n")
			if name == limited {
				k.write(cgroup+"/"+quotaFile, fmt.Sprintln(limitMillis*50))
				k.write(cgroup+"/"+periodFile, "50000\n")
			}
		case 2:
			k.write(cgroup+"/cpu.stat", fmt.Sprintln("usage_usec", usedMillis*1000))
			k.write(cgroup+"/cpu.max", "max 100000\n")
			if name == limited {
				k.write(cgroup+"/cpu.max", fmt.Sprintln(limitMillis*50, 50_000))
			}
		}
	}
	return k.aSecondLater()
}

func TestOnlyTheWaitForTheHostIsReported(t *testing.T) {
	for name, c := range map[string]struct {
		used, limit int
		limited     string
		wantMillis  float64
	}{
		"others have the CPUs":      {200, 0, "", 720},
		"others have half":          {1000, 0, "", 400},
		"its own threads have them": {2000, 0, "", 0},
		"a container is at a limit": {200, 200, "container", 0},
		"the pod is at a limit":     {200, 200, "pod", 0},
		"the node is at a limit":    {200, 200, "node", 0},
		"it gets half of its limit": {200, 400, "container", 450},
		"it is far below its limit": {200, 2000, "container", 720},
	} {
		for version := 1; version <= 2; version++ {
			report := oneBusySecond(t, version, c.used, c.limit, c.limited)
			if report.Host == nil || math.Round(float64(report.Pods[waitingPod])/1e6) != c.wantMillis {
				t.Errorf("%s, cgroup v%d: got %+v, want %v ms", name, version, report, c.wantMillis)
			}
		}
	}
}

func TestTheDemandAddsWhatTheNodesWaitedFor(t *testing.T) {
	for used, want := range map[int]float64{200: 2.51, 1000: 2.4, 2000: 2} {
		if host := oneBusySecond(t, 2, used, 0, "").Host; host.CPUs != 2 || math.Abs(host.Demand-want) > 0.01 {
			t.Errorf("%d ms used: got %+v, want a demand of %v", used, host, want)
		}
	}
}

func TestWithoutUsageCountersTheWaitIsNotDivided(t *testing.T) {
	if report := oneBusySecond(t, 0, 0, 0, ""); report.Host != nil || report.Pods[waitingPod] != 800e6 {
		t.Errorf("got %+v", report)
	}
}

func TestTheIdleCPUsAreReported(t *testing.T) {
	var report waitReport
	newWaitSampler("").addHostWaits(&report, nil, 4, 0.75)
	if report.Host.Idle != 1 {
		t.Errorf("got %+v, want one idle CPU", report.Host)
	}
}

func TestTheNodesUsageExcludesOtherPrograms(t *testing.T) {
	var report waitReport
	sampler := newWaitSampler("")
	sampler.elapsed = 1e9
	sampler.addHostWaits(&report, []nodeWait{{used: 0.5, counted: true}, {used: 0.25, counted: true}}, 4, 0.75)
	if report.Host.Nodes != 0.75 {
		t.Errorf("got %+v, want 0.75 CPUs for the nodes", report.Host)
	}
}

func TestThePodsUsageIsReported(t *testing.T) {
	for version := 1; version <= 2; version++ {
		if host := oneBusySecond(t, version, 250, 0, "").Host; host.Pods != 0.25 {
			t.Errorf("cgroup v%d: got %+v, want 0.25 CPUs for the pods", version, host)
		}
	}
}
