/** Creates, finds and removes testbeds in Docker, with their registry. */
@API(status = INTERNAL)
package aeterna.chaos.cluster.docker.testbed;

import static org.apiguardian.api.API.Status.INTERNAL;

import org.apiguardian.api.API;
