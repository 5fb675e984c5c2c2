/** Interfaces (ports) to a cluster under test, and the readers of topology files. The subpackages contain the adapters. */
package aeterna.chaos.cluster;
