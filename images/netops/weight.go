package main

import (
	"errors"
	"flag"
	"fmt"
	"io"
	"os"
	"path"
	"strconv"
	"time"
)

const (
	// The lowest weight of cgroup v2, where the default is 100.
	yieldingWeight = 1
	// The default of cgroup v1 is 1024 shares.
	sharesPerWeight = 10
	// A yielding node's weight grows back over this time, slowly at first, because its pods begin to serve one after another.
	catchUpTime = 90 * time.Second
)

func parseWeight(text string) (int, error) {
	weight, err := strconv.Atoi(text)
	if err != nil || weight <= yieldingWeight || weight > 10_000 {
		return 0, fmt.Errorf("%q is not a CPU weight from 2 to 10000", text)
	}
	return weight, nil
}

// runYield gives nodes the lowest CPU weight. They still get all CPU time that the other nodes leave. cpuwait restores their weights.
func runYield(args []string, _ io.Writer) error {
	containers := listFlag[string]{parse: parseContainer}
	flags := flag.NewFlagSet("yield", flag.ContinueOnError)
	flags.Var(&containers, "container", "full id of a node's container")
	if err := parseFlags(flags, args); err != nil {
		return err
	}
	if len(containers.values) == 0 {
		return usageError{"yield: specify at least one --container"}
	}
	cgroups := map[string]string{}
	err := findCPUCgroups(containers.values, cgroups)
	for _, cgroup := range cgroups {
		err = errors.Join(err, setWeight(cgroup, yieldingWeight))
	}
	return err
}

// weightKeeper holds one node at its CPU weight, except while the node yields. The weight is written to the cgroup, because container
// runtimes convert Docker's shares in different ways.
type weightKeeper struct {
	// last is the weight that the keeper has left the node with. A new keeper has none, and ends a yield at once.
	last       int
	caughtUpAt time.Duration
}

// keep takes the monotonic time.
func (k *weightKeeper) keep(cgroup string, weight int, now time.Duration) {
	current := weightOf(cgroup)
	if current == 0 {
		return
	}
	if current == yieldingWeight && k.last > yieldingWeight {
		k.caughtUpAt = now + catchUpTime
	}
	passed := 1 - float64(max(0, k.caughtUpAt-now))/float64(catchUpTime)
	k.last = yieldingWeight + int(float64(weight-yieldingWeight)*passed*passed)
	if current != k.last {
		_ = setWeight(cgroup, k.last) // the node may have just stopped; the next interval tries again
	}
}

// weightOf is 0 if the cgroup is gone or has no cpu controller.
func weightOf(cgroup string) int {
	return int(numberOr(cgroup, "cpu.weight", numberOr(cgroup, "cpu.shares", 0)/sharesPerWeight))
}

func setWeight(cgroup string, weight int) error {
	file := path.Join(cgroup, "cpu.weight")
	if _, err := os.Stat(file); err != nil {
		file, weight = path.Join(cgroup, "cpu.shares"), weight*sharesPerWeight
	}
	return os.WriteFile(file, []byte(strconv.Itoa(weight)), 0)
}
