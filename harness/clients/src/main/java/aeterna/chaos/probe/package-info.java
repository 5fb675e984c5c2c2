/**
 * Clients that run in pods inside an existing cluster. {@link aeterna.chaos.probe.Probes} creates the pods, {@code ProbeMain} runs in
 * them, and the harness fetches their results through the API server. Internal.
 */
@API(status = INTERNAL)
package aeterna.chaos.probe;

import static org.apiguardian.api.API.Status.INTERNAL;

import org.apiguardian.api.API;
