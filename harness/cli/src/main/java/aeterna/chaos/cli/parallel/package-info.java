/** Runs a search as jobs on one machine or as shards on several, and merges their results. */
@API(status = INTERNAL)
package aeterna.chaos.cli.parallel;

import static org.apiguardian.api.API.Status.INTERNAL;

import org.apiguardian.api.API;
