/**
 * Decides the verdict of an attempt from its history: whether the host had CPU to spare, which misses are excused, and what remains.
 */
@API(status = INTERNAL)
package aeterna.chaos.verdict;

import static org.apiguardian.api.API.Status.INTERNAL;

import org.apiguardian.api.API;
