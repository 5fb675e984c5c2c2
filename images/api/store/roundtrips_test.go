package store

import (
	"context"
	"testing"
	"time"
)

func TestOnlyASlowNetworkGetsAllRoundTrips(t *testing.T) {
	for latency, want := range map[time.Duration]int{time.Millisecond: 1, 100 * time.Millisecond: 19} {
		var now time.Time
		pings := 0
		err := otherRoundTrips(context.Background(), func(context.Context) error {
			pings++
			now = now.Add(latency)
			return nil
		}, func() time.Time { return now })
		if err != nil || pings != want {
			t.Errorf("at %v: want %d round trips, got %d, %v", latency, want, pings, err)
		}
	}
}
