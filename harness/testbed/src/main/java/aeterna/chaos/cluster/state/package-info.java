/** Snapshots of Kubernetes objects, and listeners for their changes. */
@API(status = INTERNAL)
package aeterna.chaos.cluster.state;

import static org.apiguardian.api.API.Status.INTERNAL;

import org.apiguardian.api.API;
