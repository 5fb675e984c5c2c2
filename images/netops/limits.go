package main

import (
	"encoding/json"
	"flag"
	"fmt"
	"io"
	"os"
	"path"
	"strconv"
	"strings"
)

// kernelLimits are sysctls that all nodes on a host share, with the values that seven nodes need. Kubelets and
// container runtimes do not start once a limit is exhausted.
var kernelLimits = []struct {
	setting string
	minimum uint64
}{
	{"fs.inotify.max_user_instances", 1024},
	{"fs.inotify.max_user_watches", 524288},
	{"fs.file-max", 262144},
	{"kernel.pid_max", 32768},
	{"kernel.threads-max", 32768},
}

type limitReport struct {
	Setting string `json:"setting"`
	Present uint64 `json:"present"`
	Least   uint64 `json:"least"`
	Raised  bool   `json:"raised"`
}

// runLimits reports the sysctls that are too low, and raises them if it has permission. They keep the new values until
// the host reboots.
func runLimits(args []string, out io.Writer) error {
	flags := flag.NewFlagSet("limits", flag.ContinueOnError)
	dryRun := flags.Bool("dry-run", false, "only report")
	if err := parseFlags(flags, args); err != nil {
		return err
	}
	return raiseLimits("/proc/sys", *dryRun, json.NewEncoder(out))
}

func raiseLimits(dir string, dryRun bool, lines *json.Encoder) error {
	for _, limit := range kernelLimits {
		file := path.Join(dir, strings.ReplaceAll(limit.setting, ".", "/"))
		text, err := os.ReadFile(file)
		if err != nil {
			continue // a kernel without that limit
		}
		present, err := strconv.ParseUint(strings.TrimSpace(string(text)), 10, 64)
		if err != nil {
			return fmt.Errorf("%s: %w", limit.setting, err)
		}
		if present >= limit.minimum {
			continue
		}
		raised := !dryRun && os.WriteFile(file, []byte(strconv.FormatUint(limit.minimum, 10)), 0) == nil
		if err := lines.Encode(limitReport{limit.setting, present, limit.minimum, raised}); err != nil {
			return err
		}
	}
	return nil
}
