/** Observers that record the cluster's state during a run, and collectors for events, logs and node status after it. */
@API(status = INTERNAL)
package aeterna.chaos.observe;

import static org.apiguardian.api.API.Status.INTERNAL;

import org.apiguardian.api.API;
