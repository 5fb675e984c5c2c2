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
	cutTimeout = 12 * time.Second
)

var errTooLate = fmt.Errorf("the power cut was not ready after %s: the host's disk is too slow", cutTimeout)

type cutReport struct {
	SkewNanos int64 `json:"skew_nanos"`
	// Volumes lists the volumes that were shut down, by container.
	Volumes map[string][]string `json:"volumes"`
}

type canaryReport struct {
	// Mounted is false while the node is still booting. No canary has been removed then.
	Mounted  bool              `json:"mounted"`
	Reason   string            `json:"reason,omitempty"`
	Canaries map[string]string `json:"canaries"`
}

// runPowerCut switches nodes off so that their volumes lose all unsynced writes, and collects the evidence after the next boot.
func runPowerCut(args []string, out io.Writer) error {
	if len(args) == 0 || !slices.Contains([]string{"sync", "cut", "collect"}, args[0]) {
		return usageError{"powercut: specify sync, cut or collect"}
	}
	containers, err := parseContainers("powercut", args[1:], nil)
	if err != nil {
		return err
	}
	if args[0] == "sync" {
		for _, container := range containers {
			err = errors.Join(err, syncVolumes(container))
		}
		return err
	}
	if args[0] == "cut" {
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

// syncVolumes writes a node's volumes to their disks, so that a later cut loses only newer writes.
func syncVolumes(container string) error {
	pid, err := initOf(container)
	if err != nil {
		return err
	}
	volumes, err := volumesOf(pid, container, "")
	defer closeVolumes(volumes)
	return errors.Join(err, inParallel(volumes, func(v *volume) error { return unix.Syncfs(v.fd()) }))
}

// cutPower may fail or be killed at any step. `power thaw` then resumes the nodes whose volumes still work, and kills
// the others. `link up` reconnects the resumed ones.
func cutPower(containers []string) (cutReport, error) {
	deadline := time.Now().Add(cutTimeout)
	report := cutReport{Volumes: map[string][]string{}}
	var nodes []*nodeFreezer
	var all []*volume
	defer func() { closeVolumes(all) }()
	nodeOf := map[*volume]string{}
	// Verify every volume before touching any node.
	for _, container := range containers {
		pid, err := initOf(container)
		if err != nil {
			return report, err
		}
		volumes, verifyErr := volumesOf(pid, container, "")
		all = append(all, volumes...)
		node, err := findFreezer(pid)
		if err = errors.Join(verifyErr, err); err != nil {
			return report, err
		}
		nodes = append(nodes, node)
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
	start := time.Now()
	for _, m := range nodes {
		failed = errors.Join(failed, m.setFrozen(true))
	}
	// A frozen node's kernel would still acknowledge packets.
	failed = errors.Join(failed, disconnect(nodes))
	if len(nodes) > 1 {
		report.SkewNanos = time.Since(start).Nanoseconds()
	}
	// A canary cannot be written to a stalled volume, and some kernels cannot freeze a process that waits for one.
	for _, v := range all {
		failed = errors.Join(failed, v.thaw())
	}
	for _, m := range nodes {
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
	return report, killNodes(nodes)
}

// awaitFrozenWriters waits longer than other freezes do, because a process stops only after its fsync has returned.
func awaitFrozenWriters(m *nodeFreezer) (err error) {
	for range 3 {
		if err = m.awaitFrozen(); err == nil {
			break
		}
	}
	return err
}

func inParallel(volumes []*volume, action func(*volume) error) error {
	results := make(chan error)
	for _, v := range volumes {
		go func() {
			if err := action(v); err != nil {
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
func hasShutDownVolume(m *nodeFreezer) bool {
	volumes, _ := volumesOf(m.pid, containerID.FindString(m.file), "") // a volume that fails verification was never shut down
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
		value, readErr := readCanary(v)
		values[v.name], err = value, errors.Join(err, readErr)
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
