package main

import (
	"os"
	"path/filepath"
	"testing"
)

func TestLimitsAndOOMKillsAreReadFromBothVersionsOfCgroups(t *testing.T) {
	dir := t.TempDir()
	for file, text := range map[string]string{
		"cpu/one/cpu.cfs_quota_us":          "20000\n",
		"cpu/one/cpu.cfs_period_us":         "100000\n",
		"cpu/one/cpu.stat":                  "nr_periods 9\nthrottled_time 7000\n",
		"memory/one/memory.limit_in_bytes":  "1048576\n",
		"memory/one/memory.oom_control":     "oom_kill_disable 0\nunder_oom 0\noom_kill 2\n",
		"cpu/free/cpu.cfs_quota_us":         "-1\n",
		"cpu/free/cpu.cfs_period_us":        "100000\n",
		"memory/free/memory.limit_in_bytes": "9223372036854771712\n",
		"two/cpu.max":                       "10000 50000\n",
		"two/cpu.stat":                      "usage_usec 9\nthrottled_usec 7\n",
		"two/memory.max":                    "1048576\n",
		"two/memory.events":                 "oom 5\noom_kill 2\noom_group_kill 1\n",
		"free/cpu.max":                      "max 100000\n",
		"free/memory.max":                   "max\n",
	} {
		file = filepath.Join(dir, file)
		if os.MkdirAll(filepath.Dir(file), 0o755) != nil || os.WriteFile(file, []byte(text), 0o644) != nil {
			t.Fatal(file)
		}
	}
	for _, cgroups := range []map[string]string{{"cpu": "/one", "memory": "/one"}, {"": "/two"}} {
		want := containerLoad{Millicores: 200, LimitBytes: 1 << 20, ThrottledNanos: 7000}
		if got, kills := limitsOf(dir, cgroups), oomKills(dir, cgroups); got != want || kills != 2 {
			t.Errorf("%v: got %+v and %d kills", cgroups, got, kills)
		}
	}
	for _, cgroups := range []map[string]string{{"cpu": "/free", "memory": "/free"}, {"": "/free"}} {
		if got := limitsOf(dir, cgroups); got != (containerLoad{}) {
			t.Errorf("%v: got %+v", cgroups, got)
		}
	}
}
