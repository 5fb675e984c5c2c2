package aeterna.chaos.cluster.state;

import java.time.Duration;

/**
 * A leader election Lease.
 *
 * @param holder empty if it is free
 * @param renewed {@code renewTime}, on the holder's clock
 * @param length {@code leaseDurationSeconds}; zero if unset
 */
public record LeaseStatus(String name, String holder, String renewed, Duration length) {}
