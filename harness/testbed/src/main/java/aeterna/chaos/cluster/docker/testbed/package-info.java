/** Creates, finds and removes testbeds in Docker, with their registry. */
package aeterna.chaos.cluster.docker.testbed;
