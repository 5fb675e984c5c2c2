/** Acts on node containers: power, network, disks, processes and load. */
@API(status = INTERNAL)
package aeterna.chaos.cluster.docker.node;

import static org.apiguardian.api.API.Status.INTERNAL;

import org.apiguardian.api.API;
