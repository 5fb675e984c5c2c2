/** Kills the harness during a fault, and measures the rollback. */
@API(status = INTERNAL)
package aeterna.chaos.bench.crash;

import static org.apiguardian.api.API.Status.INTERNAL;

import org.apiguardian.api.API;
