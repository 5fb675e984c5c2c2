package aeterna.chaos.run;

import aeterna.chaos.model.Evidence;
import aeterna.chaos.model.Observer;
import aeterna.chaos.model.Setting;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;

/**
 * What a run happens in, and who looks on.
 *
 * @param setting written down in the history
 * @param observers watch the cluster while the clients work
 * @param unserved each asked once while clients are not served: it writes down what a component waits for
 * @param help mends a stack that never served again, so that its writes can be read back; says what it did
 * @param evidence what is kept when the clients have stopped
 * @param folder where the evidence goes; made when needed
 */
public record RunContext(
        Setting setting,
        List<Observer> observers,
        List<Observer> unserved,
        Callable<List<String>> help,
        List<Evidence> evidence,
        Path folder) {
    public RunContext {
        unserved = List.copyOf(unserved);
        observers = List.copyOf(observers);
        evidence = List.copyOf(evidence);
    }

    /** One whose components are neither asked what they wait for nor helped. */
    public RunContext(Setting setting, List<Observer> observers, List<Evidence> evidence, Path folder) {
        this(setting, observers, List.of(), List::of, evidence, folder);
    }
}
