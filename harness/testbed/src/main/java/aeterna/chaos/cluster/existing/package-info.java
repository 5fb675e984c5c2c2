/**
 * Existing clusters. Checks the preconditions that the cluster owner must meet, and rejects any Kubernetes API request outside the
 * allowed scope before it is sent.
 */
package aeterna.chaos.cluster.existing;
