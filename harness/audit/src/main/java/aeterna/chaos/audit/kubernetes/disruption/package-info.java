/** Audit rules for PodDisruptionBudgets, quorums and runbooks. */
@API(status = INTERNAL)
package aeterna.chaos.audit.kubernetes.disruption;

import static org.apiguardian.api.API.Status.INTERNAL;

import org.apiguardian.api.API;
