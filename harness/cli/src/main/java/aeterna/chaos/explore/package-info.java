/** The search of {@code ./chaos explore}: it generates schedules of overlapping faults, and shrinks those that break a promise. */
@API(status = INTERNAL)
package aeterna.chaos.explore;

import static org.apiguardian.api.API.Status.INTERNAL;

import org.apiguardian.api.API;
