package aeterna.chaos.session.testbed;

import aeterna.chaos.cluster.Testbed;
import aeterna.chaos.journal.Healer;
import aeterna.chaos.journal.Journal;
import aeterna.chaos.journal.WatcherLog;
import java.util.function.Consumer;

/**
 * The faults that earlier runs left on a testbed.
 *
 * @param journal what may still be broken
 * @param log what the watcher undid meanwhile
 */
public record Leftovers(Journal journal, WatcherLog log) {
    /** Rolls all of them back. The caller must hold the testbed's lock. */
    public void undo(Testbed testbed, Consumer<String> tell) {
        log.putAside().forEach(line -> tell.accept("the watcher of an earlier run: " + line));
        for (var announced : journal.heal(testbed.name(), Healer.through(testbed))) {
            tell.accept("rolled back: " + announced.description());
        }
        testbed.userContainers()
                .ifPresent(containers ->
                        containers.removeAll().forEach(name -> tell.accept("removed the container " + name)));
    }
}
