/** Audit rules for replication and failover in Qdrant, Kafka, caches and OPAL, and for what all stores share. */
@API(status = INTERNAL)
package aeterna.chaos.audit.stores.replication;

import static org.apiguardian.api.API.Status.INTERNAL;

import org.apiguardian.api.API;
