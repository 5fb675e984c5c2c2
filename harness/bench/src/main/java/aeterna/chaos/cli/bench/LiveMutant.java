package aeterna.chaos.cli.bench;

import aeterna.chaos.format.Nearest;
import aeterna.chaos.model.Problem;
import aeterna.chaos.model.Reason;
import aeterna.chaos.model.SteadyCheck;
import aeterna.chaos.mutation.Ruling;
import aeterna.chaos.own.OwnStack;
import aeterna.chaos.plan.FaultSelection;
import aeterna.chaos.wiring.Session;
import java.time.Duration;
import java.util.List;

/**
 * A behaviour of the web service in {@code images/misbehaving}, which begins when one of its replicas is killed.
 *
 * @param name as the service knows it
 * @param right the ruling that it must get; HELD for a sound control
 */
public record LiveMutant(String name, Ruling right) {
    /** Relative to the project's directory. */
    public static final String STACK_FILE = "images/misbehaving/stack.yaml";

    public static final Duration USUALLY = Duration.ofSeconds(80);

    private static final int PORT = 8080;

    private static final List<LiveMutant> ALL = List.of(
            new LiveMutant("down-45s", Ruling.late(Reason.LATE)),
            new LiveMutant("flapping", Ruling.late(Reason.RELAPSED)),
            new LiveMutant("fails-1-in-25", Ruling.late(Reason.ERRORS)),
            new LiveMutant("fails-from-12s", Ruling.late(Reason.NEVER_RECOVERED)),
            new LiveMutant("slow", Ruling.broken("latencyRestored", Reason.SLOW)),
            new LiveMutant("loses-writes", Ruling.LOST),
            new LiveMutant("spins", Ruling.late(Reason.LATE)),
            new LiveMutant("relapses", Ruling.late(Reason.RELAPSED)),
            new LiveMutant("truncates", Ruling.late(Reason.LATE)),
            new LiveMutant("wrong-body", Ruling.late(Reason.LATE)),
            new LiveMutant("duplicates", Ruling.broken("noDuplicateWrites", Reason.DUPLICATED)),
            new LiveMutant("stores-refused", Ruling.broken("noRefusedWriteStored", Reason.RESURRECTED)),
            new LiveMutant("empty-replica", Ruling.broken("noDataLoss", Reason.REPLICA_INCOMPLETE)),
            new LiveMutant("reads-down-45s", Ruling.late(Reason.LATE)),
            new LiveMutant("replica-catches-up", Ruling.HELD),
            new LiveMutant("reads-down-8s", Ruling.HELD),
            new LiveMutant("down-8s", Ruling.HELD),
            new LiveMutant("stray-error", Ruling.HELD),
            new LiveMutant("lagging-replica", Ruling.HELD),
            new LiveMutant("always-3s", Ruling.HELD));

    /** Those of these names; all of them if there are none. */
    public static List<LiveMutant> named(List<String> names) {
        var known = ALL.stream().map(LiveMutant::name).toList();
        names.stream().filter(name -> !known.contains(name)).findFirst().ifPresent(name -> {
            throw new Problem("unknown live case '" + name + "'", Nearest.remedy(name, known));
        });
        return ALL.stream()
                .filter(mutant -> names.isEmpty() || names.contains(mutant.name()))
                .toList();
    }

    /** Arms the service, and runs the experiment that {@code ./chaos run --stack FILE 'kill-pod-abruptly[web]'} runs. */
    public Ruling run(Session session) {
        var scenario = "misbehaving." + name;
        arm(session, "none");
        session.ready(scenario, USUALLY);
        var stack = session.stack(OwnStack.class);
        var faults = session.plan().faults();
        var fault = new FaultSelection(List.of("kill-pod-abruptly[web]"), false)
                .on(faults, session.testbed())
                .get(0);
        try {
            // Armed for each attempt, by the check that comes last before the clients start.
            var armed = SteadyCheck.named("armed", () -> new SteadyCheck.Look(true, arm(session, name)));
            var experiment = faults.experiment(fault, stack).beginWhen(armed);
            // One defect can break several promises: health checks send requests too, and an empty replica fails reads.
            return Ruling.of(List.of(session.runner(scenario).run(experiment).history()))
                    .mainCause(right);
        } finally {
            arm(session, "none");
        }
    }

    private static String arm(Session session, String behaviour) {
        return session.testbed()
                .cluster()
                .httpGet(session.plan().namespace(), "store-0", PORT, "/arm?behaviour=" + behaviour);
    }
}
