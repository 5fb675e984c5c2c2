/**
 * Benchmarks of the harness itself. Each reports medians over several rounds and saves its raw results. Internal.
 */
@API(status = INTERNAL)
package aeterna.chaos.bench;

import static org.apiguardian.api.API.Status.INTERNAL;

import org.apiguardian.api.API;
