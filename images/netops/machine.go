package main

import (
	"encoding/json"
	"flag"
	"fmt"
	"io"
	"os"
	"path"
	"runtime"
	"strconv"
	"strings"
	"time"

	"golang.org/x/sys/unix"
)

// machineReport describes the machine that runs the containers, which may be a VM or another host.
type machineReport struct {
	CPUs            int    `json:"cpus"`
	MemoryAvailable int64  `json:"memory_available"`
	DiskFree        uint64 `json:"disk_free"`
	cpuShares
}

// runMachine reports the host's CPUs, available memory and free disk space. It needs no privileges.
func runMachine(args []string, out io.Writer) error {
	flags := flag.NewFlagSet("machine", flag.ContinueOnError)
	disk := flags.String("path", "/", "a directory on the disk to measure")
	watch := flags.Duration("watch", 0, "how long to measure CPU usage")
	if err := parseFlags(flags, args); err != nil {
		return err
	}
	report, err := measureMachine("/proc", *disk, func() { time.Sleep(*watch) })
	if err != nil {
		return err
	}
	return json.NewEncoder(out).Encode(report)
}

func measureMachine(proc, disk string, wait func()) (machineReport, error) {
	text, err := os.ReadFile(path.Join(proc, "meminfo"))
	if err != nil {
		return machineReport{}, err
	}
	_, rest, _ := strings.Cut(string(text), "MemAvailable:")
	var kibibytes int64
	if _, err := fmt.Sscan(rest, &kibibytes); err != nil {
		return machineReport{}, fmt.Errorf("meminfo has no MemAvailable: %w", err)
	}
	var ns unix.Statfs_t
	if err := unix.Statfs(disk, &ns); err != nil {
		return machineReport{}, fmt.Errorf("%s: %w", disk, err)
	}
	before := readCPUTicks(proc)
	wait()
	return machineReport{runtime.NumCPU(), kibibytes << 10, ns.Bavail * uint64(ns.Frsize), readCPUTicks(proc).since(before)}, nil
}

// cpuTicks are the kernel's counters for all CPUs together.
type cpuTicks struct {
	idle, stolen, all int64
	cpus              int
}

// cpuShares are fractions of all CPU time in an interval.
type cpuShares struct {
	Idle   float64 `json:"idle"`
	Stolen float64 `json:"stolen"`
}

// readCPUTicks returns zeros if the kernel has no such counters.
func readCPUTicks(proc string) cpuTicks {
	const idle, ioWait, steal = 4, 5, 8 // the guest columns after these are already included in the others
	text, _ := readSmall(path.Join(proc, "stat"))
	first, _, _ := strings.Cut(text, "\n")
	columns := strings.Fields(first)
	ticks := cpuTicks{cpus: strings.Count(text, "\ncpu")}
	for i := 1; i < len(columns) && i <= steal; i++ {
		count, _ := strconv.ParseInt(columns[i], 10, 64)
		ticks.all += count
		switch i {
		case idle, ioWait:
			ticks.idle += count
		case steal:
			ticks.stolen = count
		}
	}
	return ticks
}

// since treats an interval without ticks as idle.
func (now cpuTicks) since(before cpuTicks) cpuShares {
	passed := float64(now.all - before.all)
	if passed <= 0 {
		return cpuShares{Idle: 1}
	}
	return cpuShares{float64(now.idle-before.idle) / passed, float64(now.stolen-before.stolen) / passed}
}
