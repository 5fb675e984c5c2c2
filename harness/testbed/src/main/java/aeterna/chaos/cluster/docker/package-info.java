/** The Docker engine, and the labels that identify a testbed's containers. */
@API(status = INTERNAL)
package aeterna.chaos.cluster.docker;

import static org.apiguardian.api.API.Status.INTERNAL;

import org.apiguardian.api.API;
