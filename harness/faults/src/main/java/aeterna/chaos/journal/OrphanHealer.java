package aeterna.chaos.journal;

import aeterna.chaos.cluster.Provider;
import aeterna.chaos.cluster.Testbed;
import aeterna.chaos.fault.catalog.FaultCatalog;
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
 * Rolls back the faults of a process that has died, unless another process does. It does so twice, because an injection that was
 * in flight may take effect after the first pass.
 */
public final class OrphanHealer {
    /** The longest time for which an injection can be in flight. */
    private static final Duration LATE = Duration.ofSeconds(2);

    /** The timeout of one attempt, in case the container engine hangs. */
    private static final Duration ONE_TRY = Duration.ofMinutes(1);

    private static final Duration PAUSE = Duration.ofMillis(250);

    /** Long enough to restart the container engine by hand. After that, the next run rolls back. */
    private static final Duration TIMEOUT = Duration.ofMinutes(15);

    private final Journal journal;
    private final Provider provider;
    private final Timekeeper time;
    private final Consumer<String> log;
    private Optional<Testbed> opened = Optional.empty();
    private Optional<FaultCatalog> catalog = Optional.empty();
    private String lastTrouble = "";

    public OrphanHealer(Journal journal, Provider provider, Timekeeper time, Consumer<String> log) {
        this.journal = journal;
        this.provider = provider;
        this.time = time;
        this.log = log;
    }

    /** Rolls back an empty fault to open connections and load classes now. During a real rollback the host may be too busy for that. */
    public void rehearse(String testbed) {
        try {
            // A build may have replaced the jar of an extension by the time of the rollback.
            catalog = Optional.of(FaultCatalog.load());
            opened = provider.find(testbed);
            if (opened.isPresent()) {
                rehearse(opened.get());
            }
        } catch (IOException | RuntimeException busy) {
            // The rehearsal only saves time. The rollback tries again.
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

    /** Rolls back the testbed's open faults. Returns false if any may remain. */
    public boolean keep(String testbed) throws InterruptedException {
        var whole = time.until(TIMEOUT, PAUSE, () -> {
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
            log.accept("gave up after " + TIMEOUT.toMinutes() + " min: run ./chaos heal to finish the rollback");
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
            // The process that holds the lock starts by rolling back.
            return false;
        }
        try (reservation) {
            // Reused only once, because the testbed may have been replaced.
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
        var healer = Healer.through(testbed, () -> catalog.orElseGet(FaultCatalog::load));
        journal.undo(testbed.name(), healer);
        time.pause(LATE);
        journal.heal(testbed.name(), healer)
                .forEach(announced -> log.accept("rolled back: " + announced.description()));
        testbed.userContainers()
                .ifPresent(containers ->
                        containers.removeAll().forEach(name -> log.accept("removed the container " + name)));
        return journal.open(testbed.name()).isEmpty();
    }

    /** Logs a repeated error only once. */
    private void tell(Exception failed) {
        var trouble = failed instanceof Problem ? failed.getMessage() : failed.toString();
        if (!trouble.equals(lastTrouble)) {
            lastTrouble = trouble;
            log.accept("not rolled back yet: " + trouble);
        }
    }
}
