package aeterna.chaos.cli;

import aeterna.chaos.explore.KnownFailures;
import aeterna.chaos.explore.Move;
import aeterna.chaos.explore.MoveSchedule;
import aeterna.chaos.explore.ScheduleAttempt;
import aeterna.chaos.explore.ScheduleFile;
import aeterna.chaos.explore.ScheduleGenerator;
import aeterna.chaos.explore.ScheduleRunner;
import aeterna.chaos.explore.SearchScope;
import aeterna.chaos.explore.StretchGenerator;
import aeterna.chaos.fault.catalog.FaultBuilder;
import aeterna.chaos.fault.catalog.FaultCatalog;
import aeterna.chaos.model.History;
import aeterna.chaos.model.Problem;
import aeterna.chaos.model.Reason;
import aeterna.chaos.model.testbed.Capability;
import aeterna.chaos.plan.StackFaults;
import aeterna.chaos.run.Experiment;
import aeterna.chaos.run.Runner;
import aeterna.chaos.stack.ComponentStack;
import aeterna.chaos.stackfile.ExperimentSpec;
import aeterna.chaos.wiring.RunRequest;
import aeterna.chaos.wiring.Session;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** Connects a search to a session: it aims the schedules at the session's stack, and runs each as an experiment. */
final class Exploration implements ScheduleRunner {
    private final Session session;
    private final RunRequest request;
    private final StackFaults faults;
    private boolean damaged;

    /** @param request the session's request, with a seed */
    Exploration(Session session, RunRequest request) {
        this.session = session;
        session.printResultsBriefly();
        this.request = request;
        faults = session.plan().faults();
    }

    /**
     * The generator for the deployed stack.
     *
     * @param tell receives the limits, the faults, and what was left out
     * @throws Problem if the scope does not fit the stack
     */
    ScheduleGenerator generator(SearchScope scope, Consumer<String> tell) {
        var topology = session.testbed().topology();
        var groups = faults.groups(session.stack(ComponentStack.class));
        var moves = scope.moves(groups, topology, this::obstacle, knownFailures()::of, tell);
        return new ScheduleGenerator(
                moves, scope.tolerance(), request.trials().seed().orElseThrow());
    }

    /**
     * The same for a safety search.
     *
     * @param mostNodes how many nodes a power cut of all replicas may hit
     */
    StretchGenerator stretches(SearchScope scope, int mostNodes, Consumer<String> tell) {
        var groups = retried(() -> faults.groups(session.stack(ComponentStack.class)));
        var moves = scope.safetyMoves(groups, session.testbed().topology(), mostNodes, this::obstacle, tell);
        return new StretchGenerator(
                moves, faults.uncheckedGroups(), request.trials().seed().orElseThrow());
    }

    /** A steady stack may be between two leaders, or answer late. That must not end the search. */
    private <T> T retried(Supplier<T> lookUp) {
        return session.time()
                .eventually(Duration.ofMinutes(1), Duration.ofSeconds(2), lookUp::get, any -> true)
                .orElseGet(lookUp);
    }

    private Optional<String> obstacle(Move move) {
        var missing = FaultBuilder.unaimed().build(move.fault()).requires().stream()
                .filter(capability -> !session.testbed().capabilities().contains(capability))
                .sorted()
                .map(Capability::requirement)
                .collect(Collectors.joining(" and "));
        return missing.isEmpty() ? Optional.empty() : Optional.of("needs " + missing);
    }

    private KnownFailures knownFailures() {
        return new KnownFailures(
                name -> session.record().expectation(experimentName(FaultCatalog.storedName(name))),
                request.stack().own().stream()
                        .flatMap(own -> own.file().experiments().stream())
                        .collect(Collectors.toMap(ExperimentSpec::name, ExperimentSpec::fault)));
    }

    private String experimentName(String name) {
        return faults.procedure().prefix() + "." + name;
    }

    @Override
    public ScheduleAttempt run(String attemptName, MoveSchedule schedule) {
        var prepared = prepare(attemptName, schedule);
        var history = prepared.run();
        var attempt = ScheduleAttempt.of(history, prepared.experiment().promises());
        damaged = attempt.unsafe()
                || attempt.tested().unrecovered()
                || history.judged().reason() == Reason.UNSTEADY
                || history.judged().reason() == Reason.OVERLOADED;
        return attempt;
    }

    /** For a dry run: why the schedule cannot run; empty if it can. */
    Optional<String> obstacle(String attemptName, MoveSchedule schedule) {
        var judged = prepare(attemptName, schedule).run().judged();
        return judged.reason() == Reason.DRY_RUN ? Optional.empty() : Optional.of(judged.because());
    }

    private record PreparedSchedule(Runner runner, Experiment experiment) {
        History run() {
            return runner.run(experiment).history();
        }
    }

    private PreparedSchedule prepare(String attemptName, MoveSchedule schedule) {
        // Names stay distinct when shards are merged.
        var name =
                request.shard().map(own -> "shard-" + own.shard().index() + "-").orElse("") + attemptName;
        if (damaged) {
            // Otherwise the next schedule could be blamed for what this one left behind.
            session.reinstall();
        }
        // The report's command to reproduce a run needs its schedule.
        var file = new ScheduleFile(session.folder().path().resolve("schedules"), name);
        file.write(List.of(), schedule);
        session.record().experimentsFile(file.path().toString());
        var scenario = request.stack().own().isPresent() ? experimentName(name) : "explore." + name;
        session.ready(scenario, StackFaults.USUALLY);
        var experiment = retried(() -> faults.experiment(name, schedule.fault(), session.stack(ComponentStack.class)))
                .bound(schedule.blastRadius());
        return new PreparedSchedule(session.runner(scenario), experiment);
    }
}
