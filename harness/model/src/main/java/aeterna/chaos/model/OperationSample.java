package aeterna.chaos.model;

/** Which requests of an OpenAPI document a spot check sends. */
public enum OperationSample {
    /** The reads that fit into a few seconds. */
    READS,
    /**
     * All requests that the last sample of reads did not decide. Writes use up quotas, so it is taken rarely. They are also less
     * repeatable than reads, so only a failure that lasts counts.
     */
    REST
}
