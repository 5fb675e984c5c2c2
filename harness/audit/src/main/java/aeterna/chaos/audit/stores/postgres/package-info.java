/** Audit rules for the replication, failover, poolers and backups of CloudNativePG clusters. */
@API(status = INTERNAL)
package aeterna.chaos.audit.stores.postgres;

import static org.apiguardian.api.API.Status.INTERNAL;

import org.apiguardian.api.API;
