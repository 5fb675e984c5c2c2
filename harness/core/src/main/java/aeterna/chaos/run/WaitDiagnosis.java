package aeterna.chaos.run;

import aeterna.chaos.model.Observer;
import aeterna.chaos.time.Timekeeper;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;

/** Queries the components during an outage for what blocks them. Late responses are dropped. */
final class WaitDiagnosis {
    /** The total timeout. The components are queried concurrently. */
    private static final Duration LIMIT = Duration.ofSeconds(5);

    private static final Duration FIRST_PAUSE = Duration.ofSeconds(2);

    private final AtomicBoolean repeating = new AtomicBoolean();
    private final List<Observer> components;
    private final Timekeeper time;
    private final AttemptRecorder notes;
    private volatile boolean asked;
    private volatile boolean over;

    /** @param components each records what blocks it when its {@code watch} is called */
    WaitDiagnosis(List<Observer> components, Timekeeper time, AttemptRecorder notes) {
        this.components = components;
        this.time = time;
        this.notes = notes;
    }

    /** Queries in the background after that time, unless the clients have recovered. */
    void askAfter(Duration limit, BooleanSupplier served) {
        time.at(time.nanos() + limit.toNanos(), () -> {
            try {
                if (!over && !served.getAsBoolean()) {
                    if (!repeating.getAndSet(true)) {
                        repeatAfter(FIRST_PAUSE, served);
                    }
                    ask();
                }
            } catch (InterruptedException stopped) {
                Thread.currentThread().interrupt();
            }
        });
    }

    /** The pauses grow, because each query takes CPU time from the recovery. */
    private void repeatAfter(Duration pause, BooleanSupplier served) {
        var repeated = components.stream().filter(Observer::repeatsDuringOutage).toList();
        if (repeated.isEmpty()) {
            return;
        }
        time.at(time.nanos() + pause.toNanos(), () -> {
            try {
                if (!over && !served.getAsBoolean()) {
                    ask(repeated);
                    repeatAfter(pause.plus(pause.dividedBy(4)), served);
                }
            } catch (InterruptedException stopped) {
                Thread.currentThread().interrupt();
            }
        });
    }

    /** Repeats the query before the fault is removed, if there was an earlier one. */
    void askOnceMore() throws InterruptedException {
        if (asked) {
            ask();
        }
    }

    /** Queries all components and waits for their responses. */
    void ask() throws InterruptedException {
        asked = true;
        ask(components);
    }

    private void ask(List<Observer> chosen) throws InterruptedException {
        var unanswered = new AtomicInteger(chosen.size());
        var late = new AtomicBoolean();
        chosen.forEach(component -> time.at(time.nanos(), () -> {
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
        time.until(LIMIT, AttemptGuard.INTERVAL, () -> unanswered.get() == 0);
        late.set(true);
    }

    /** Stops further queries, because the clients are stopping. */
    void end() {
        over = true;
    }
}
