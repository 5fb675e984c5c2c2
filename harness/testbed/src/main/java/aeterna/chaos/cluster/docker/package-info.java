/** The Docker engine, and the labels that identify a testbed's containers. */
package aeterna.chaos.cluster.docker;
