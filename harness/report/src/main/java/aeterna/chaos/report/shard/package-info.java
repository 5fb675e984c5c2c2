/** Merges the shards of a run. */
@API(status = INTERNAL)
package aeterna.chaos.report.shard;

import static org.apiguardian.api.API.Status.INTERNAL;

import org.apiguardian.api.API;
