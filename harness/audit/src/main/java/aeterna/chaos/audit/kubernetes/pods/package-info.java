/** Reads a workload's placement, probes, volumes and Services for the rules of several subjects. */
@API(status = INTERNAL)
package aeterna.chaos.audit.kubernetes.pods;

import static org.apiguardian.api.API.Status.INTERNAL;

import org.apiguardian.api.API;
