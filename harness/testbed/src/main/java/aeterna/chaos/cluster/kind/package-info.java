/** The kind distribution for Docker testbeds: generates the kind configuration and finishes setting up the nodes. */
package aeterna.chaos.cluster.kind;
