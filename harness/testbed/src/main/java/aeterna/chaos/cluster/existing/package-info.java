/**
 * Existing clusters. Checks the preconditions that the cluster owner must meet, and rejects any Kubernetes API request outside the
 * allowed scope before it is sent.
 */
@API(status = INTERNAL)
package aeterna.chaos.cluster.existing;

import static org.apiguardian.api.API.Status.INTERNAL;

import org.apiguardian.api.API;
