/** Checks the observed pods, leaders, alerts and network policies. */
@API(status = INTERNAL)
package aeterna.chaos.check.cluster;

import static org.apiguardian.api.API.Status.INTERNAL;

import org.apiguardian.api.API;
