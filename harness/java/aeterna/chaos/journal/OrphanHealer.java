package aeterna.chaos.journal;

import aeterna.chaos.cluster.Provider;
import aeterna.chaos.cluster.Testbed;
import aeterna.chaos.model.Problem;
import aeterna.chaos.model.Undo;
import aeterna.chaos.time.Timekeeper;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.Consumer;

/**
 * What a watcher does once the process that it watched is gone: it undoes what that one left, unless another process does.
 *
 * <p>Everything is undone twice: what the engine was just being asked to do when the process died may land after the first time.
 */
public final class OrphanHealer {
    /** An engine's act takes well under a second, a helper container's one or two on a busy machine. */
    private static final Duration LATE = Duration.ofSeconds(2);

    /** Undoing takes seconds; this long only when the engine hangs. */
    private static final Duration ONE_TRY = Duration.ofMinutes(1);

    private static final Duration PAUSE = Duration.ofMillis(250);

    /** Long enough for an engine to be restarted by hand; after that the next run has to see to it. */
    private static final Duration PATIENCE = Duration.ofMinutes(15);

    private final Journal journal;
    private final Provider provider;
    private final Timekeeper time;
    private final Consumer<String> log;
    private Optional<Testbed> opened = Optional.empty();
    private String lastTrouble = "";

    /**
     * @param log gets what is done, line by line; nothing when there is nothing to do
     */
    public OrphanHealer(Journal journal, Provider provider, Timekeeper time, Consumer<String> log) {
        this.journal = journal;
        this.provider = provider;
        this.time = time;
        this.log = log;
    }

    /**
     * Opens the testbed and undoes a fault without victims, in the same ways as later: when it counts, the machine may be so busy that
     * every connection that is still to be made, and every class that is still to be loaded, costs seconds.
     */
    public void rehearse(String testbed) {
        try {
            opened = provider.find(testbed);
            if (opened.isPresent()) {
                rehearse(opened.get());
            }
        } catch (IOException | RuntimeException busy) {
            // A testbed that cannot be looked at just now is one to watch all the more.
        }
    }

    private void rehearse(Testbed there) throws IOException {
        var noNodes = new TreeSet<String>();
        var file = Files.createTempFile(there.name(), ".rehearsal.jsonl");
        try {
            var rehearsal = new Journal(file, time);
            var undos = new ArrayList<Undo>(List.of(new Undo.Uncordon(noNodes)));
            if (there.hasMachines()) {
                undos.addAll(List.of(
                        new Undo.Thaw(noNodes),
                        new Undo.PowerOn(noNodes),
                        new Undo.Reconnect(noNodes),
                        new Undo.ClearTraffic("rehearsal")));
                there.machines().all();
            }
            rehearsal.announce(there.name(), "nothing", undos);
            rehearsal.heal(there.name(), Healer.through(there));
            there.cluster().nodes();
        } finally {
            Files.delete(file);
        }
    }

    /**
     * Undoes what is announced on a testbed and not signed off.
     *
     * @return false when something may still be broken
     */
    public boolean keep(String testbed) throws InterruptedException {
        var whole = time.until(PATIENCE, PAUSE, () -> {
            try {
                return (journal.open(testbed).isEmpty() && !containersLeft()) || undo(testbed);
            } catch (InterruptedException stopped) {
                throw stopped;
            } catch (Exception failed) {
                tell(failed);
                return false;
            }
        });
        if (!whole) {
            log.accept("gave up after " + PATIENCE.toMinutes() + " min: run ./chaos heal to finish the rollback");
        }
        return whole;
    }

    /** A background load is not in the journal, and would run until the next command. */
    private boolean containersLeft() {
        try {
            return opened.flatMap(Testbed::userContainers)
                    .filter(containers -> !containers.existing().isEmpty())
                    .isPresent();
        } catch (Problem noEngine) {
            // Nothing is known to be left, so there is no reason to wait for the engine.
            return false;
        }
    }

    private boolean undo(String testbed) throws Exception {
        Provider.Reservation reservation;
        try {
            reservation = provider.reserve(testbed, Provider.ReservedFor.UNDO);
        } catch (Problem kept) {
            // The process that has the testbed undoes what is left before anything else.
            return false;
        }
        try (reservation) {
            // Once only: if that fails, the testbed may have been replaced since.
            var found = opened.isPresent() ? opened : provider.find(testbed);
            opened = Optional.empty();
            if (found.isEmpty()) {
                log.accept("the testbed no longer exists, so there is nothing to roll back");
                return true;
            }
            try (var there = found.get()) {
                return time.within(ONE_TRY, () -> undo(there));
            }
        }
    }

    private boolean undo(Testbed testbed) throws InterruptedException {
        var healer = Healer.through(testbed);
        journal.undo(testbed.name(), healer);
        time.pause(LATE);
        journal.heal(testbed.name(), healer)
                .forEach(announced ->
                        log.accept("rolled back: " + announced.fault() + " (started " + announced.wallTime() + ")"));
        testbed.userContainers()
                .ifPresent(containers ->
                        containers.removeAll().forEach(name -> log.accept("removed the container " + name)));
        return journal.open(testbed.name()).isEmpty();
    }

    /** Once, however often it is tried again: another process may hold the testbed for minutes. */
    private void tell(Exception failed) {
        var trouble = failed instanceof Problem ? failed.getMessage() : failed.toString();
        if (!trouble.equals(lastTrouble)) {
            lastTrouble = trouble;
            log.accept("not rolled back yet: " + trouble);
        }
    }
}
