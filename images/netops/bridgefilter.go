package main

import (
	"context"
	"encoding/json"
	"errors"
	"flag"
	"fmt"
	"io"
	"os"
	"os/exec"
	"path"
	"strings"
	"syscall"
	"time"
)

type bridgeFilterReport struct {
	// State is "present", "loaded" (by this call) or "missing".
	State string `json:"state"`
	Why   string `json:"why,omitempty"`
}

// runBridgeFilter reports whether the kernel passes bridged packets through iptables, and loads br_netfilter if it does
// not. Without the module, a pod cannot reach a Service whose endpoint is on its own node. Since 27.3, Docker does not
// load it by default. The module stays loaded on the host.
func runBridgeFilter(args []string, out io.Writer) error {
	flags := flag.NewFlagSet("bridgefilter", flag.ContinueOnError)
	dryRun := flags.Bool("dry-run", false, "only report")
	if err := parseFlags(flags, args); err != nil {
		return err
	}
	load := modprobeBridgeFilter
	if *dryRun {
		load = func() error { return errors.New("dry run") }
	}
	return json.NewEncoder(out).Encode(ensureBridgeFilter("/", load))
}

func ensureBridgeFilter(root string, load func() error) bridgeFilterReport {
	if hasBridgeFilter(root) {
		return bridgeFilterReport{State: "present"}
	}
	err := load()
	switch {
	case hasBridgeFilter(root):
		return bridgeFilterReport{State: "loaded"}
	case err != nil:
		return bridgeFilterReport{"missing", err.Error()}
	default:
		return bridgeFilterReport{"missing", "modprobe succeeded without effect"}
	}
}

// hasBridgeFilter checks two paths. Built-in code has no entry in /sys/module, and kernels before 5.3 show the sysctl
// only in the initial network namespace.
func hasBridgeFilter(root string) bool {
	for _, file := range []string{"proc/sys/net/bridge/bridge-nf-call-iptables", "sys/module/br_netfilter"} {
		if _, err := os.Stat(path.Join(root, file)); err == nil {
			return true
		}
	}
	return false
}

// modprobeBridgeFilter runs the host's modprobe in a chroot, because this image has neither the program nor the
// modules.
func modprobeBridgeFilter() error {
	program := "/sbin/modprobe"
	if named, err := os.ReadFile("/proc/sys/kernel/modprobe"); err == nil && strings.HasPrefix(string(named), "/") {
		program = strings.TrimSpace(string(named))
	}
	limited, cancel := context.WithTimeout(context.Background(), 10*time.Second)
	defer cancel()
	command := exec.CommandContext(limited, program, "br_netfilter")
	command.Dir = "/"
	command.SysProcAttr = &syscall.SysProcAttr{Chroot: "/proc/1/root"}
	if output, err := command.CombinedOutput(); err != nil {
		return fmt.Errorf("%s", strings.TrimSpace(err.Error()+" "+string(output)))
	}
	return nil
}
