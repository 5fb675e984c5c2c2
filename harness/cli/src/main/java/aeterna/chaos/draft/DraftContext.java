package aeterna.chaos.draft;

import aeterna.chaos.model.Topology;
import aeterna.chaos.model.testbed.NodeTimers;
import java.util.Optional;

/**
 * Where a draft will run.
 *
 * @param timers those of a testbed whose stack file names none
 * @param topology that of the default testbed
 * @param file the draft's path, for the commands in its comments
 * @param api the OpenAPI document of its repository
 */
public record DraftContext(NodeTimers timers, Topology topology, String file, Optional<DraftApi> api) {
    public DraftContext(NodeTimers timers, Topology topology, String file) {
        this(timers, topology, file, Optional.empty());
    }

    DraftContext with(Optional<DraftApi> found) {
        return new DraftContext(timers, topology, file, found);
    }
}
