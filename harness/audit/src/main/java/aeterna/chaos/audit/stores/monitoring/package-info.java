/** Audit rules for Prometheus, its alerts and Alertmanager. */
@API(status = INTERNAL)
package aeterna.chaos.audit.stores.monitoring;

import static org.apiguardian.api.API.Status.INTERNAL;

import org.apiguardian.api.API;
