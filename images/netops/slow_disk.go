package main

import (
	"encoding/json"
	"fmt"
	"io"
	"time"
)

const (
	// One slow write can be the host's fault, and one can slip through between two freezes.
	slowWrites  = 2
	timedWrites = 6
	// The time in which a holder freezes its volume again.
	betweenWrites = 5 * time.Millisecond
)

// delayWhile freezes the volume again right after each thaw. The kernel completes the writes that were waiting, and
// their successors wait for the next thaw. So each write takes up to one pause. If this process is killed, `stall end`
// thaws the volume.
func (v *volume) delayWhile(wanted func() bool, pause func(), out io.Writer) error {
	for first := true; first || wanted(); first = false {
		if err := v.request(fsFreeze, 0); err != nil {
			return fmt.Errorf("freezing the volume %s: %w", v.name, err)
		}
		if first {
			// The volume must be thawed even if the reader is gone.
			_ = json.NewEncoder(out).Encode(map[string]string{"stalled": v.name})
		}
		pause()
		if err := v.thaw(); err != nil {
			return err
		}
	}
	return nil
}

// delaysWrites times a few writes, and reports whether they take at least half the delay. A failed write does not count
// as delayed.
func (v *volume) delaysWrites(delay time.Duration) (bool, error) {
	own, err := v.dup()
	if err != nil {
		return false, err
	}
	delayed := make(chan bool, 1)
	go func() {
		defer own.root.Close()
		file, err := own.unnamedFile()
		if err != nil {
			delayed <- false
			return
		}
		defer file.Close()
		slow := 0
		for n := 0; n < timedWrites && slow < slowWrites; n++ {
			time.Sleep(betweenWrites)
			start := time.Now()
			if _, err := file.WriteString(marker); err == nil && time.Since(start) >= delay/2 {
				slow++
			}
		}
		delayed <- slow == slowWrites
	}()
	select {
	case answer := <-delayed:
		return answer, nil
	case <-time.After(2*delay + blockedAfter):
		return true, nil
	}
}
