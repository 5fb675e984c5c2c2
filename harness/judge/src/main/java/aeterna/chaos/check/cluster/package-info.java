/** Checks the observed pods, leaders, alerts and network policies. */
package aeterna.chaos.check.cluster;
