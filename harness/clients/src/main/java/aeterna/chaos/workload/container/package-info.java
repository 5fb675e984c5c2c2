/** The client that runs a user's container. */
package aeterna.chaos.workload.container;
