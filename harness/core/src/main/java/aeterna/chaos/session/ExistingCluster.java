package aeterna.chaos.session;

import aeterna.chaos.cluster.Provider;
import aeterna.chaos.cluster.Provider.Reservation;
import aeterna.chaos.cluster.Provider.ReservedFor;
import aeterna.chaos.cluster.Testbed;
import aeterna.chaos.cluster.TestbedRequest;
import aeterna.chaos.cluster.docker.testbed.TestbedLock;
import aeterna.chaos.cluster.existing.ChaosMesh;
import aeterna.chaos.cluster.existing.Conditions;
import aeterna.chaos.cluster.existing.ExistingClusterApi;
import aeterna.chaos.cluster.existing.ExistingProvider;
import aeterna.chaos.cluster.existing.ExistingTestbed;
import aeterna.chaos.cluster.existing.Scope;
import aeterna.chaos.cluster.existing.Scope.Removal;
import aeterna.chaos.cluster.kube.KubeContext;
import aeterna.chaos.fault.catalog.FaultCatalog;
import aeterna.chaos.image.BuildCache;
import aeterna.chaos.journal.Watcher;
import aeterna.chaos.model.Mark;
import aeterna.chaos.model.Topology;
import aeterna.chaos.own.OwnStack;
import aeterna.chaos.plan.FlavourChoice;
import aeterna.chaos.process.Programs;
import aeterna.chaos.session.testbed.ExistingClusterRun;
import aeterna.chaos.stackfile.ExperimentSpec;
import aeterna.chaos.time.Timekeeper;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * An existing cluster, reached through a context of the user's kubeconfig.
 *
 * @param context the context's name, typed by the user
 * @param environment the environment variables, which locate the kubeconfig files
 */
public record ExistingCluster(String context, Map<String, String> environment, Timekeeper time) {
    private static final int READABLE = 24;

    /** The cluster's name in journal and lock files. A context's name may not be a valid file name. */
    static String name(String context) {
        var readable = context.toLowerCase(Locale.ROOT).replaceAll("[^a-z0-9]+", "-");
        var own = UUID.nameUUIDFromBytes(context.getBytes(StandardCharsets.UTF_8));
        return "on-"
                + readable.substring(0, Math.min(READABLE, readable.length())).replaceAll("^-|-$", "") + "-"
                + own.toString().substring(0, 8);
    }

    /** The testbed request for a run in the cluster. The real nodes are read when the run connects. */
    public static TestbedRequest request(String context, TestbedRequest usual) {
        return new TestbedRequest(
                name(context),
                new Topology(context, 0, usual.topology().nodes(), List.of()),
                usual.timers(),
                ExistingTestbed.PROVIDER);
    }

    /** The namespace, Secrets and faults that a run needs access to. */
    public static Scope scope(CustomRequest stack) {
        return new Scope(
                stack.file().namespace(),
                stack.file().clients().stream()
                        .flatMap(client -> client.secrets().stream())
                        // The clients refuse a Secret in another namespace.
                        .filter(secret -> !secret.contains("/"))
                        .collect(Collectors.toSet()),
                removals(stack));
    }

    /** An experiment's name is the user's, so its fault decides what it needs. */
    private static Set<Removal> removals(CustomRequest stack) {
        var file = stack.file();
        var names = stack.faults().isEmpty()
                ? file.experiments().stream().map(ExperimentSpec::name).toList()
                : stack.faults();
        var faults = names.stream()
                .flatMap(name -> file
                        .experiment(FaultCatalog.currentName(name).replaceFirst("\\[.*", ""))
                        .map(ExperimentSpec::existingClusterFault)
                        .orElse(Optional.of(name))
                        .stream())
                .toList();
        var removals = new HashSet<>(stack.faults().isEmpty() ? Removal.of(List.of()) : Set.of());
        if (!faults.isEmpty()) {
            removals.addAll(Removal.of(faults));
        }
        return removals;
    }

    /** A connection without the safety checks, for inspecting permissions. */
    public ExistingClusterApi connect() {
        var kubernetes = KubeContext.of(context, environment);
        var cluster = kubernetes.connect(time);
        return new ExistingClusterApi(context, kubernetes.files().get(0), cluster, cluster.access());
    }

    /** The preconditions of a run with that stack. */
    public Conditions conditions(ExistingClusterApi api, CustomRequest stack) {
        return new Conditions(api, scope(stack));
    }

    /** The cluster as a testbed for that stack, for inspection. */
    public Testbed find(CustomRequest stack) {
        return provider(stack).find(name(context)).orElseThrow();
    }

    /**
     * The deployed stack, for inspecting its pods.
     *
     * @param home the project directory
     */
    public OwnStack stack(CustomRequest stack, Testbed testbed, Path home, Programs programs) {
        return (OwnStack) new Harness(home, name(context), programs, environment)
                .plan(FlavourChoice.none(), Optional.of(stack))
                .deployedOn(testbed, time);
    }

    Provider provider(CustomRequest stack) {
        return new ExistingProvider(this::connect, scope(stack), api -> conditions(api, stack), this::lock, time);
    }

    private Reservation lock(String name, ReservedFor reservedFor) {
        return TestbedLock.take(BuildCache.of(environment).folder(), name, reservedFor, time);
    }

    /**
     * Deletes everything that runs have left in the cluster.
     *
     * @param home the project directory
     * @param tell gets what is removed, line by line
     */
    public void heal(Path home, Programs programs, Consumer<String> tell) {
        var journal = new Harness(home, name(context), programs, environment).journal(time, Watcher.none());
        try (var kept = lock(name(context), ReservedFor.WORK);
                var api = connect()) {
            var run = new ExistingClusterRun(journal, api.ask(api.cluster()::uid));
            run.requireNoOther(context);
            for (var job : api.ask(() -> api.access().runs(Mark.NAMESPACE))) {
                api.access().endRun(Mark.NAMESPACE, job);
                tell.accept("removed the Job " + job + " with its pods");
            }
            new ChaosMesh(api).heal(time, tell);
            journal.heal(context, undo -> {});
            run.end();
        }
    }
}
