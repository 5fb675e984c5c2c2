package aeterna.chaos.cluster;

import java.time.Duration;

/**
 * The resource usage of a node, including its pods.
 *
 * @param throttled the total CPU throttling time of its threads
 * @param memoryBytes the memory in use that cannot be reclaimed
 * @param millicores its CPU limit; zero for none
 * @param freeBytes the host's available memory
 */
public record NodeLoad(Duration throttled, long memoryBytes, int millicores, long freeBytes) {}
