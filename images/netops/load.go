package main

import (
	"encoding/json"
	"errors"
	"flag"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path"
	"slices"
	"strconv"
	"strings"
)

// The CFS period for which a node's quota is calculated.
const periodMicros = 100_000

// loadReport is the cgroup accounting of a node, including its pods.
type loadReport struct {
	Container     string `json:"container"`
	CPUNanos      uint64 `json:"cpu_nanos"`
	ThrottledNano uint64 `json:"throttled_nanos"`
	MemoryBytes   uint64 `json:"memory_bytes"`
	// Millicores is the node's limit; 0 when it has none.
	Millicores uint64 `json:"millicores"`
	// FreeBytes is the host's available memory.
	FreeBytes uint64 `json:"free_bytes"`
}

// runLoad reports the resource usage of nodes, or sets their CPU limit. `load limit` with 0 millicores removes the
// limit.
func runLoad(args []string, out io.Writer) error {
	if len(args) == 0 {
		return usageError{"load: specify look or limit"}
	}
	containers := listFlag[string]{parse: parseContainer}
	var millicores uint64
	flags := flag.NewFlagSet("load", flag.ContinueOnError)
	flags.Var(&containers, "container", "full id of a node's container")
	flags.Uint64Var(&millicores, "millicores", 0, "CPU limit; 0 for no limit")
	if err := parseFlags(flags, args[1:]); err != nil {
		return err
	}
	if len(containers.values) == 0 {
		return usageError{"load: specify at least one --container"}
	}
	lines := json.NewEncoder(out)
	for _, container := range containers.values {
		node := target{Container: container}
		processes, err := node.processes()
		if err != nil {
			return err
		}
		cgroups, err := nodeCgroups(node, processes)
		if err != nil {
			if args[0] == "limit" && millicores == 0 {
				continue // a stopped node restarts without a limit
			}
			return err
		}
		switch args[0] {
		case "look":
			report, err := readLoad(cgroupRoot, container, cgroups)
			if err != nil {
				return err
			}
			if err := lines.Encode(report); err != nil {
				return err
			}
		case "limit":
			if err := setCPULimit(cgroupRoot, cgroups, millicores); err != nil {
				return err
			}
		default:
			return usageError{fmt.Sprintf("load: %q is not one of look, limit", args[0])}
		}
	}
	return nil
}

func setCPULimit(dir string, cgroups map[string]string, millicores uint64) error {
	if cgroup, ok := cgroups["cpu"]; ok {
		quota := int64(-1)
		if millicores > 0 {
			quota = int64(millicores) * periodMicros / 1000
		}
		return setQuota(path.Join(dir, "cpu", cgroup), quota)
	}
	quota := "max"
	if millicores > 0 {
		quota = strconv.FormatUint(millicores*periodMicros/1000, 10)
	}
	return os.WriteFile(path.Join(dir, cgroups[""], "cpu.max"), []byte(quota+" "+strconv.Itoa(periodMicros)), 0)
}

func readLoad(dir, container string, cgroups map[string]string) (loadReport, error) {
	report := loadReport{Container: container}
	var failed error
	number := func(file, key string) uint64 {
		value, err := numberIn(path.Join(dir, file), key)
		failed = errors.Join(failed, err)
		return value
	}
	if cpu, ok := cgroups["cpu"]; ok {
		report.CPUNanos = number(path.Join("cpuacct", cgroups["cpuacct"], "cpuacct.usage"), "")
		report.ThrottledNano = number(path.Join("cpu", cpu, "cpu.stat"), "throttled_time")
		report.MemoryBytes = number(path.Join("memory", cgroups["memory"], "memory.stat"), "total_rss")
		quota, err := os.ReadFile(path.Join(dir, "cpu", cpu, quotaFile))
		failed = errors.Join(failed, err)
		if micros, err := strconv.ParseInt(strings.TrimSpace(string(quota)), 10, 64); err == nil && micros > 0 {
			report.Millicores = uint64(micros) * 1000 / periodMicros
		}
	} else {
		cgroup := cgroups[""]
		if err := requireControllers(path.Join(dir, cgroup)); err != nil {
			return report, err
		}
		report.CPUNanos = number(path.Join(cgroup, "cpu.stat"), "usage_usec") * 1000
		report.ThrottledNano = number(path.Join(cgroup, "cpu.stat"), "throttled_usec") * 1000
		report.MemoryBytes = number(path.Join(cgroup, "memory.stat"), "anon")
		quota, err := os.ReadFile(path.Join(dir, cgroup, "cpu.max"))
		failed = errors.Join(failed, err)
		if fields := strings.Fields(string(quota)); len(fields) == 2 {
			if micros, err := strconv.ParseUint(fields[0], 10, 64); err == nil {
				report.Millicores = micros * 1000 / periodMicros
			}
		}
	}
	kibibytes, err := numberIn("/proc/meminfo", "MemAvailable:")
	report.FreeBytes = kibibytes << 10
	return report, errors.Join(failed, err)
}

// requireControllers explains why a v2 cgroup has no accounting or limits: Docker has only the controllers that are
// delegated to it.
func requireControllers(cgroup string) error {
	delegated, err := os.ReadFile(path.Join(cgroup, "cgroup.controllers"))
	if err != nil {
		return nil // the caller reports the file that it cannot read
	}
	var missing []string
	for _, controller := range []string{"cpu", "memory"} {
		if !slices.Contains(strings.Fields(string(delegated)), controller) {
			missing = append(missing, controller)
		}
	}
	if len(missing) == 0 {
		return nil
	}
	return fmt.Errorf("the node's cgroup has no controller for %s, so its usage cannot be measured or limited; rootless Docker needs them delegated (Delegate=yes in systemd's user@.service)",
		strings.Join(missing, " and "))
}

// numberIn reads the number after a key, or the only number of a file.
func numberIn(file, key string) (uint64, error) {
	text, err := os.ReadFile(file)
	if err != nil {
		return 0, err
	}
	for line := range strings.SplitSeq(string(text), "\n") {
		fields := strings.Fields(line)
		switch {
		case key == "" && len(fields) == 1:
			return strconv.ParseUint(fields[0], 10, 64)
		case len(fields) >= 2 && fields[0] == key:
			return strconv.ParseUint(fields[1], 10, 64)
		}
	}
	return 0, fmt.Errorf("%s: has no %q: %w", file, key, fs.ErrNotExist)
}
