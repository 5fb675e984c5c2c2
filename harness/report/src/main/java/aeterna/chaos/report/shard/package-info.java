/** Merges the shards of a run. */
package aeterna.chaos.report.shard;
