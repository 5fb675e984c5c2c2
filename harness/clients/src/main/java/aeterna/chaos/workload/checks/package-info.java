/** Runs a user's checks and background load. */
@API(status = INTERNAL)
package aeterna.chaos.workload.checks;

import static org.apiguardian.api.API.Status.INTERNAL;

import org.apiguardian.api.API;
