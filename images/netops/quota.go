package main

import (
	"errors"
	"io/fs"
	"os"
	"path"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"syscall"
)

// savedQuotaPrefix names an empty child cgroup that records its parent's original quota, as in chaos-quota-50000. The
// record survives a crash of netops, and is removed with its pod.
const savedQuotaPrefix = "chaos-quota-"

const (
	quotaFile  = "cpu.cfs_quota_us"
	periodFile = "cpu.cfs_period_us"
)

// setQuota sets the CFS quota of a node's v1 cgroup, or removes it with -1. The kernel rejects a quota below that of a
// descendant, such as a pod with a CPU limit. Those quotas are therefore lowered too, and restored when the node's is
// removed.
func setQuota(node string, micros int64) error {
	if err := writeQuota(node, -1); err != nil {
		return err
	}
	if err := restoreDescendants(node); err != nil || micros < 0 {
		return err
	}
	var failed error
	for range 5 { // a new pod may appear between the two steps
		if err := lowerDescendants(node, micros); err != nil {
			return err
		}
		if failed = writeQuota(node, micros); !errors.Is(failed, syscall.EINVAL) {
			break
		}
	}
	return failed
}

// lowerDescendants starts with the innermost cgroups, because no quota may exceed its parent's.
func lowerDescendants(node string, micros int64) error {
	cgroups, err := descendantCgroups(node)
	if err != nil {
		return err
	}
	slices.Reverse(cgroups)
	for _, cgroup := range cgroups {
		quota, period := numberOr(cgroup, quotaFile, -1), numberOr(cgroup, periodFile, periodMicros)
		maximum := micros * period / periodMicros
		if quota <= maximum {
			continue
		}
		if err := errors.Join(
			ignoreRemoved(os.MkdirAll(path.Join(cgroup, savedQuotaPrefix+strconv.FormatInt(quota, 10)), 0o755)),
			ignoreRemoved(writeQuota(cgroup, maximum))); err != nil {
			return err
		}
	}
	return nil
}

func restoreDescendants(node string) error {
	cgroups, err := descendantCgroups(node)
	if err != nil {
		return err
	}
	for _, cgroup := range cgroups {
		before, ok := strings.CutPrefix(path.Base(cgroup), savedQuotaPrefix)
		if !ok {
			continue
		}
		quota, err := strconv.ParseInt(before, 10, 64)
		if err != nil {
			return err
		}
		if err := errors.Join(ignoreRemoved(writeQuota(path.Dir(cgroup), quota)), ignoreRemoved(syscall.Rmdir(cgroup))); err != nil {
			return err
		}
	}
	return nil
}

// findSavedQuotas reports cgroups whose quota was not restored.
func findSavedQuotas(node string, report func(kind, what string)) error {
	cgroups, err := descendantCgroups(node)
	for _, cgroup := range cgroups {
		if before, ok := strings.CutPrefix(path.Base(cgroup), savedQuotaPrefix); ok {
			report("limit", strings.TrimPrefix(path.Dir(cgroup), node)+" had "+before+" in "+quotaFile)
		}
	}
	return err
}

// descendantCgroups lists the cgroups below a cgroup, parents first.
func descendantCgroups(cgroup string) ([]string, error) {
	var cgroups []string
	err := filepath.WalkDir(cgroup, func(dir string, entry fs.DirEntry, err error) error {
		if err != nil {
			return ignoreRemoved(err)
		}
		if entry.IsDir() && dir != cgroup {
			cgroups = append(cgroups, dir)
		}
		return nil
	})
	slices.SortStableFunc(cgroups, func(a, b string) int { return strings.Count(a, "/") - strings.Count(b, "/") })
	return cgroups, err
}

func writeQuota(cgroup string, micros int64) error {
	return os.WriteFile(path.Join(cgroup, quotaFile), []byte(strconv.FormatInt(micros, 10)), 0)
}

func numberOr(cgroup, file string, fallback int64) int64 {
	text, err := os.ReadFile(path.Join(cgroup, file))
	if err != nil {
		return fallback
	}
	number, err := strconv.ParseInt(strings.TrimSpace(string(text)), 10, 64)
	if err != nil {
		return fallback
	}
	return number
}

// ignoreRemoved ignores the error for a cgroup that was removed meanwhile, for example with its pod.
func ignoreRemoved(err error) error {
	if errors.Is(err, fs.ErrNotExist) || errors.Is(err, syscall.ENODEV) {
		return nil
	}
	return err
}
