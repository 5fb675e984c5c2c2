/** Audit rules for probes and pod termination. */
@API(status = INTERNAL)
package aeterna.chaos.audit.kubernetes.lifecycle;

import static org.apiguardian.api.API.Status.INTERNAL;

import org.apiguardian.api.API;
