/** Acts on node containers: power, network, disks, processes and load. */
package aeterna.chaos.cluster.docker.node;
