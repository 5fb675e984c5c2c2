package aeterna.chaos.run;

import aeterna.chaos.model.Entry;
import aeterna.chaos.model.Evidence;
import aeterna.chaos.model.History;
import aeterna.chaos.model.Observer;
import aeterna.chaos.model.Setting;
import aeterna.chaos.verdict.LoadLevel;
import aeterna.chaos.workload.RunLedger;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.function.Function;

/**
 * The environment of an attempt.
 *
 * @param setting recorded in the history
 * @param observers watch the cluster while the clients run
 * @param unserved called during an outage; each records what one component is waiting for
 * @param repair repairs a stack that never recovered, so that its writes can be read back; returns what it did
 * @param evidence collected after the clients have stopped
 * @param folder the directory for the evidence; created when needed
 * @param previous shared by all experiments of a run
 * @param ledger shared by all experiments of a run
 * @param diagnoses applied in order to a BROKEN history; their entries are added to it
 */
public record AttemptContext(
        Setting setting,
        List<Observer> observers,
        List<Observer> unserved,
        Callable<List<String>> repair,
        List<Evidence> evidence,
        Path folder,
        PreviousExperiment previous,
        RunLedger ledger,
        List<Function<History, List<Entry>>> diagnoses,
        LoadLevel load) {
    public AttemptContext {
        unserved = List.copyOf(unserved);
        observers = List.copyOf(observers);
        evidence = List.copyOf(evidence);
        diagnoses = List.copyOf(diagnoses);
    }

    public AttemptContext(Setting setting, List<Observer> observers, List<Evidence> evidence, Path folder) {
        this(
                setting,
                observers,
                List.of(),
                List::of,
                evidence,
                folder,
                new PreviousExperiment(),
                new RunLedger(),
                List.of(),
                LoadLevel.UNCHANGED);
    }

    /** This context with the load that applies to an experiment, which its setting then records. */
    AttemptContext fitting(Experiment experiment) {
        var level = experiment.canLower(load) ? load : LoadLevel.UNCHANGED;
        return new AttemptContext(
                setting.fitted(level.percent()),
                observers,
                unserved,
                repair,
                evidence,
                folder,
                previous,
                ledger,
                diagnoses,
                level);
    }
}
