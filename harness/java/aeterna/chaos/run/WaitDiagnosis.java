package aeterna.chaos.run;

import aeterna.chaos.model.Observer;
import aeterna.chaos.time.Timekeeper;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;

/** Asks the components what they wait for while the clients are not served. What they do not say within seconds is left out. */
final class WaitDiagnosis {
    /** For all of them, who are asked side by side. */
    private static final Duration LIMIT = Duration.ofSeconds(5);

    private final List<Observer> components;
    private final Timekeeper time;
    private final RunNotes notes;
    private volatile boolean asked;
    private volatile boolean over;

    /**
     * @param components each writes down what it waits for once it is told to watch
     */
    WaitDiagnosis(List<Observer> components, Timekeeper time, RunNotes notes) {
        this.components = components;
        this.time = time;
        this.notes = notes;
    }

    /** Asks after that time, beside the run, unless the clients are served by then. */
    void askAfter(Duration limit, BooleanSupplier served) {
        time.at(time.nanos() + limit.toNanos(), () -> {
            try {
                if (!over && !served.getAsBoolean()) {
                    ask();
                }
            } catch (InterruptedException stopped) {
                Thread.currentThread().interrupt();
            }
        });
    }

    /** Asks before healing what was asked before, and waits for the answers. */
    void askOnceMore() throws InterruptedException {
        if (asked) {
            ask();
        }
    }

    /** Asks now, and waits for the answers. */
    void ask() throws InterruptedException {
        asked = true;
        var unanswered = new AtomicInteger(components.size());
        var late = new AtomicBoolean();
        components.forEach(component -> time.at(time.nanos(), () -> {
            try {
                notes.attempt(
                        "component diagnostics",
                        LIMIT,
                        () -> component.watch(entry -> {
                            if (!late.get() && !over) {
                                notes.record(entry);
                            }
                        }));
            } catch (InterruptedException stopped) {
                Thread.currentThread().interrupt();
            }
            unanswered.decrementAndGet();
        }));
        time.until(LIMIT, RunGuard.INTERVAL, () -> unanswered.get() == 0);
        late.set(true);
    }

    /** No more questions: the clients stop. */
    void end() {
        over = true;
    }
}
