package aeterna.chaos.draft;

import aeterna.chaos.model.Topology;
import aeterna.chaos.model.testbed.NodeTimers;

/**
 * Where a draft will run.
 *
 * @param timers those of a testbed whose stack file names none
 * @param topology that of the default testbed
 * @param file the draft's path, for the commands in its comments
 */
public record DraftContext(NodeTimers timers, Topology topology, String file) {}
