package main

import (
	"bytes"
	"errors"
	"fmt"
	"os"
	"syscall"

	"golang.org/x/sys/unix"
)

// A canary is synced once and then overwritten without a sync, so a power cut must leave its first value. It has two parts, and an
// application sees neither: an attribute of the volume's root for the journal, and a block of an unnamed file for the page cache.
const (
	canaryAttribute = "trusted." + marker
	canarySynced    = "synced"
	canaryUnsynced  = "unsynced"
	canaryMissing   = "missing"

	// The ioctls FIBMAP and FIGETBSZ, which locate a file's block on its device.
	fibmap   = 1
	figetbsz = 2
)

type canary struct {
	volume *volume
	// file is nil on a volume that is full. The attribute needs no block.
	file *os.File
	// offset is where the file's block is in the volume's image; 0 without a file.
	offset  int64
	planted bool
}

func blockText(value string) []byte { return []byte(fmt.Sprintf("%s canary: %-8s", marker, value)) }

// plant writes the first value and syncs it, once.
func (c *canary) plant() error {
	if c.planted {
		return nil
	}
	err := c.plantBlock()
	if errors.Is(err, syscall.ENOSPC) {
		c.close()
		err = nil
	}
	if err == nil {
		err = errors.Join(c.setAttribute(canarySynced), c.volume.root.Sync())
	}
	if err != nil {
		return fmt.Errorf("writing the canary: %w", err)
	}
	c.planted = true
	return nil
}

func (c *canary) plantUnlessStalled() error {
	if stalled, err := c.volume.blocksWrites(); stalled || err != nil {
		return err
	}
	return c.plant()
}

func (c *canary) plantBlock() (err error) {
	if c.file, err = c.volume.unnamedFile(); err != nil {
		return err
	}
	if _, err := c.file.WriteAt(blockText(canarySynced), 0); err != nil {
		return err
	}
	if err := c.file.Sync(); err != nil {
		return err
	}
	var block, size uint32
	err = errors.Join(kernelIoctl(int(c.file.Fd()), fibmap, &block), kernelIoctl(int(c.file.Fd()), figetbsz, &size))
	c.offset = int64(block) * int64(size)
	return err
}

func (c *canary) setAttribute(value string) error {
	return unix.Fsetxattr(c.volume.fd(), canaryAttribute, fmt.Appendf(nil, "%s %d", value, c.offset), 0)
}

// overwrite must come after the node is frozen: any fsync of an application would commit the journal, and the attribute with it.
func (c *canary) overwrite() error {
	if c.file != nil {
		if _, err := c.file.WriteAt(blockText(canaryUnsynced), 0); err != nil {
			return err
		}
	}
	return c.setAttribute(canaryUnsynced)
}

func (c *canary) close() {
	if c.file != nil {
		c.file.Close()
		c.file = nil
	}
}

// readCanary returns the value that a volume has kept.
func readCanary(v *volume) (string, error) {
	text := make([]byte, 64)
	size, err := unix.Fgetxattr(v.fd(), canaryAttribute, text)
	if errors.Is(err, syscall.ENODATA) {
		return canaryMissing, nil
	}
	if err != nil {
		return "", err
	}
	var value string
	var offset int64
	if _, err := fmt.Sscanf(string(text[:size]), "%s %d", &value, &offset); err != nil {
		return canaryMissing, nil
	}
	// The block is free again and may have been reused, so only the second value in it is evidence.
	block := make([]byte, len(blockText(canaryUnsynced)))
	if _, err := v.image.ReadAt(block, offset); err != nil {
		return "", err
	}
	if bytes.Equal(block, blockText(canaryUnsynced)) {
		return canaryUnsynced, nil
	}
	return value, nil
}

// isShutDown relies on ext4 failing every request with EIO after a shutdown.
func (v *volume) isShutDown() bool {
	_, err := unix.Fgetxattr(v.fd(), canaryAttribute, nil)
	return errors.Is(err, syscall.EIO)
}
