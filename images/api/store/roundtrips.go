package store

import (
	"context"
	"fmt"
	"time"
)

const (
	// Aeterna's server needs about this many round trips to PostgreSQL to create a tenant.
	roundTripsOfCreate = 20
	slowRoundTrip      = 15 * time.Millisecond
)

// otherRoundTrips makes a slow network delay a new tenant as much as it does on Aeterna's server.
// It stops after a fast round trip, because more of those would only take CPU time from the testbed.
func otherRoundTrips(ctx context.Context, ping func(context.Context) error, now func() time.Time) error {
	for range roundTripsOfCreate - 1 {
		began := now()
		if err := ping(ctx); err != nil {
			return fmt.Errorf("%w: %w", ErrUnavailable, err)
		}
		if now().Sub(began) < slowRoundTrip {
			break
		}
	}
	return nil
}
