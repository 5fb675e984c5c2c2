package main

import (
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"slices"
	"time"

	"golang.org/x/sys/unix"
)

const (
	// noLogFlush makes a shutdown write neither the journal nor any data.
	noLogFlush = 2
	// Syncing a canary commits the journal. Without this pause, a cut would never lose an application's unsynced renames and appends.
	afterPlanting = time.Second
	// The harness gives up after 15 s and rolls back. No cut may follow that.
	cutWithin = 12 * time.Second
)

var errTooLate = fmt.Errorf("the power cut was not ready after %s: the host's disk is too slow", cutWithin)

type cutReport struct {
	SkewNanos int64 `json:"skew_nanos"`
	// Volumes are those that refuse requests now, by container.
	Volumes map[string][]string `json:"volumes"`
}

type canaryReport struct {
	// Mounted is false while the node is still booting. No canary has been removed then.
	Mounted  bool              `json:"mounted"`
	Reason   string            `json:"reason,omitempty"`
	Canaries map[string]string `json:"canaries"`
}

// runPowerCut switches nodes off so that their volumes lose all unsynced writes, and collects the evidence after the next boot.
func runPowerCut(arguments []string, out io.Writer) error {
	if len(arguments) == 0 || (arguments[0] != "cut" && arguments[0] != "collect") {
		return usageError{"powercut: say cut or collect"}
	}
	containers, err := parseContainers("powercut", arguments[1:], nil)
	if err != nil {
		return err
	}
	if arguments[0] == "cut" {
		report, err := cutPower(containers)
		if err != nil {
			return err
		}
		return json.NewEncoder(out).Encode(report)
	}
	for _, container := range containers {
		report, err := collectCanaries(container)
		if err = errors.Join(err, json.NewEncoder(out).Encode(report)); err != nil {
			return err
		}
	}
	return nil
}

// cutPower may end at any step, with an error or with its process. `power thaw` then continues the nodes whose volumes still work,
// and switches the others off.
func cutPower(containers []string) (cutReport, error) {
	deadline := time.Now().Add(cutWithin)
	report := cutReport{Volumes: map[string][]string{}}
	var machines []*frozenMachine
	var all []*volume
	defer func() { closeVolumes(all) }()
	nodeOf := map[*volume]string{}
	// Every volume is proven before any node is touched.
	for _, container := range containers {
		pid, err := initOf(container)
		if err != nil {
			return report, err
		}
		volumes, refused := volumesOf(pid, container, "")
		all = append(all, volumes...)
		machine, err := findFreezer(pid)
		if err = errors.Join(refused, err); err != nil {
			return report, err
		}
		machines = append(machines, machine)
		for _, v := range volumes {
			nodeOf[v] = container
		}
	}
	canaries := map[*volume]*canary{}
	for _, v := range all {
		canaries[v] = &canary{volume: v}
		defer canaries[v].close()
	}
	if err := inParallel(all, func(v *volume) error { return canaries[v].plantUnlessStalled() }); err != nil {
		return report, err
	}
	time.Sleep(afterPlanting)
	if time.Now().After(deadline) {
		return report, errTooLate
	}
	var failed error
	began := time.Now()
	for _, m := range machines {
		failed = errors.Join(failed, m.ask(true))
	}
	if len(machines) > 1 {
		report.SkewNanos = time.Since(began).Nanoseconds()
	}
	// A stalled volume takes no canary, and some kernels cannot freeze a process that waits for it.
	for _, v := range all {
		failed = errors.Join(failed, v.thaw())
	}
	for _, m := range machines {
		failed = errors.Join(failed, awaitFrozenWriters(m))
	}
	if failed == nil {
		failed = inParallel(all, func(v *volume) error { return dropUnsynced(canaries[v], deadline) })
	}
	if failed != nil {
		return report, failed
	}
	for _, v := range all {
		if v.isShutDown() {
			report.Volumes[nodeOf[v]] = append(report.Volumes[nodeOf[v]], v.name)
		}
	}
	return report, switchOff(machines)
}

// awaitFrozenWriters waits longer than other freezes do, because a process stops only after its fsync has returned.
func awaitFrozenWriters(m *frozenMachine) (err error) {
	for range 3 {
		if err = m.awaitFrozen(); err == nil {
			break
		}
	}
	return err
}

func inParallel(volumes []*volume, act func(*volume) error) error {
	results := make(chan error)
	for _, v := range volumes {
		go func() {
			if err := act(v); err != nil {
				results <- fmt.Errorf("volume %s: %w", v.name, err)
			} else {
				results <- nil
			}
		}()
	}
	var failed error
	for range volumes {
		failed = errors.Join(failed, <-results)
	}
	return failed
}

func dropUnsynced(c *canary, deadline time.Time) error {
	if err := c.plant(); err != nil {
		return err
	}
	if err := c.overwrite(); err != nil {
		return fmt.Errorf("overwriting the canary: %w", err)
	}
	if time.Now().After(deadline) {
		return errTooLate
	}
	return c.volume.request(ext4Shutdown, noLogFlush)
}

// hasShutDownVolume recognizes a node whose power cut was interrupted. Only a boot makes its volumes work again.
func hasShutDownVolume(m *frozenMachine) bool {
	volumes, _ := volumesOf(m.pid, containerID.FindString(m.file), "") // one that fails the proof was never shut down
	defer closeVolumes(volumes)
	return slices.ContainsFunc(volumes, (*volume).isShutDown)
}

// collectCanaries reads and removes the canaries of a node, once all its volumes are mounted.
func collectCanaries(container string) (canaryReport, error) {
	pid, err := initOf(container)
	if err != nil {
		return canaryReport{Reason: oneLine(err)}, nil
	}
	volumes, err := volumesOf(pid, container, "")
	defer closeVolumes(volumes)
	values := map[string]string{}
	for _, v := range volumes {
		value, unreadable := readCanary(v)
		values[v.name], err = value, errors.Join(err, unreadable)
	}
	if err != nil {
		return canaryReport{Reason: oneLine(err)}, nil
	}
	for _, v := range volumes {
		if values[v.name] != canaryMissing {
			err = errors.Join(err, unix.Fremovexattr(v.fd(), canaryAttribute))
		}
	}
	return canaryReport{Mounted: true, Canaries: values}, err
}
