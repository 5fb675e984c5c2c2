/** Audit rules for pod placement, tolerations and volumes. */
@API(status = INTERNAL)
package aeterna.chaos.audit.kubernetes.scheduling;

import static org.apiguardian.api.API.Status.INTERNAL;

import org.apiguardian.api.API;
