package main

import (
	"os"
	"path"
	"testing"
)

func TestAMachineReportsWhatIsAvailable(t *testing.T) {
	proc := t.TempDir()
	write := func(name, text string) {
		if err := os.WriteFile(path.Join(proc, name), []byte(text), 0o600); err != nil {
			t.Fatal(err)
		}
	}
	write("meminfo", "MemTotal: 9 kB\nMemAvailable:    2 kB\n")
	write("stat", "cpu  10 0 0 10 0 0 0 0 0 0\n")
	report, err := measureMachine(proc, proc, func() { write("stat", "cpu  35 0 0 50 10 0 0 25 9 0\n") })
	if err != nil || report.MemoryAvailable != 2048 || report.DiskFree == 0 || report.cpuShares != (cpuShares{0.5, 0.25}) {
		t.Errorf("got %+v, %v", report, err)
	}
	write("meminfo", "MemTotal: 9 kB\n")
	if _, err := measureMachine(proc, proc, func() {}); err == nil {
		t.Error("unknown memory was reported as none")
	}
}

func TestOnlyAnIntervalWithoutIdleTimeIsSaturated(t *testing.T) {
	k := newFakeKernel(t)
	k.write("proc/stat", "cpu  0 0 0 800 0 0 0 0\n")
	k.aSecondLater()
	for i, ticks := range []string{"96 0 0 804 0 0 0 0", "186 0 0 814 0 0 0 0", "186 0 0 814 0 0 0 0"} {
		k.write("proc/stat", "cpu  "+ticks+"\n")
		if report := k.aSecondLater(); report.Saturated != (i == 0) {
			t.Errorf("interval %d: got %+v", i, report)
		}
	}
}
