/** Snapshots of Kubernetes objects, and listeners for their changes. */
package aeterna.chaos.cluster.state;
