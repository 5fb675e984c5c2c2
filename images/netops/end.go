package main

import (
	"flag"
	"fmt"
	"io"
	"path"
	"slices"
	"strings"
	"syscall"
)

// runEnd kills the background processes of a fault on the given nodes.
func runEnd(args []string, _ io.Writer) error {
	var tag string
	containers, err := parseContainers("end", args, func(flags *flag.FlagSet) {
		flags.StringVar(&tag, "tag", "", "the fault's tag")
	})
	if err != nil {
		return err
	}
	if !tagFormat.MatchString(tag) {
		return usageError{fmt.Sprintf("end: %q is not a valid tag", tag)}
	}
	return killFaultProcesses(tag, containers, "burn", "stress", "delay")
}

// killFaultProcesses kills the netops processes of a fault, including those that an earlier netops started. The tag
// alone does not identify them: it depends only on the seed, so another testbed on this host may use the same one.
func killFaultProcesses(tag string, containers []string, subcommands ...string) error {
	var found []process
	err := eachProcess(func(pid int, _ string) bool {
		argv := cmdlineOf(pid)
		if len(argv) > 1 && strings.HasPrefix(path.Base(argv[0]), marker) && slices.Contains(subcommands, argv[1]) &&
			flagValue(argv, "--tag") == tag && slices.Contains(containers, flagValue(argv, "--container")) {
			found = append(found, process{pid: pid})
		}
		return true
	})
	if err != nil {
		return err
	}
	return signalAll(found, syscall.SIGKILL)
}

// flagValue returns the argument after a flag, or "" if there is none.
func flagValue(argv []string, name string) string {
	if at := slices.Index(argv, name); at >= 0 && at+1 < len(argv) {
		return argv[at+1]
	}
	return ""
}
