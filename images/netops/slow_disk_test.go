package main

import (
	"io"
	"slices"
	"testing"
)

func TestASlowVolumeIsFrozenDuringEachPauseAndThawedAtTheEnd(t *testing.T) {
	var events []uint
	v := &volume{name: "data", ioctl: func(_ int, request uint, _ *uint32) error {
		events = append(events, request)
		return nil
	}}
	const pause = 0

	err := v.delayWhile(func() bool { return len(events) < 6 }, func() { events = append(events, pause) }, io.Discard)

	if want := []uint{fsFreeze, pause, fsThaw, fsFreeze, pause, fsThaw}; err != nil || !slices.Equal(events, want) {
		t.Errorf("got %x, %v", events, err)
	}
}
