package aeterna.chaos.stack;

import aeterna.chaos.cluster.Cluster;
import aeterna.chaos.cluster.ClusterPolling;
import aeterna.chaos.cluster.Inventory;
import aeterna.chaos.cluster.Testbed;
import aeterna.chaos.cluster.state.PodStatus;
import aeterna.chaos.model.Issue;
import aeterna.chaos.model.Problem;
import aeterna.chaos.model.Progress;
import aeterna.chaos.model.SteadyCheck;
import aeterna.chaos.model.SteadyCheck.Look;
import aeterna.chaos.time.DurationText;
import aeterna.chaos.time.Timekeeper;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** Applies the manifests, sets up each component once its pods are Ready, and waits until all checks pass together. */
final class StackDeployer {
    private static final Duration USUALLY = Duration.ofSeconds(90);

    /** Allows for an operator to pull its image, start, and create its webhook certificate. */
    private static final Duration OPERATORS_READY = Duration.ofMinutes(5);

    /** A stack that has just proven steady may still lose a connection on a busy machine. */
    private static final Duration CLEANUP_TIMEOUT = Duration.ofSeconds(20);

    /** Manifests with a CRD are assumed to include an operator. */
    private static final String OPERATED = "kind: CustomResourceDefinition";

    private static final Duration POLL_INTERVAL = Duration.ofMillis(500);
    private static final int LOG_LINES = 12;
    private static final int EVENTS = 10;

    private final StackDefinition definition;
    private final Profile profile;
    private final Cluster cluster;
    private final String namespace;
    private final Timekeeper clock;
    private final Progress progress;
    private final Duration timeout;
    private final long began;
    private final Failing failing;
    private final RefusedPods refused;
    private final ImagePulls pulls;
    private final ExpectedIssues known;
    private final Testbed testbed;
    private final ClusterPolling polling;

    /** @param known the known issues, which do not prevent steady state */
    StackDeployer(
            StackDefinition definition,
            StackSettings settings,
            Progress progress,
            Duration timeout,
            ExpectedIssues known) {
        this.definition = definition;
        this.known = known;
        profile = settings.profile();
        testbed = settings.testbed();
        cluster = testbed.cluster();
        namespace = definition.namespace();
        clock = settings.clock();
        polling = new ClusterPolling(cluster, clock);
        this.progress = progress;
        this.timeout = timeout;
        began = clock.nanos();
        failing = new Failing(clock);
        refused = new RefusedPods(cluster, namespace, clock);
        pulls = new ImagePulls(testbed, namespace, clock);
    }

    /**
     * Deploys the stack, and returns when it is steady.
     *
     * @param operators the manifests to install first
     * @param components in dependency order
     * @param steady the checks that must pass together
     */
    void carryOut(
            List<String> operators, List<String> manifests, List<Component> components, List<SteadyCheck> steady) {
        if (!operators.isEmpty()) {
            install(operators);
        }
        var operated = !operators.isEmpty() || manifests.stream().anyMatch(text -> text.contains(OPERATED));
        apply(manifests, operated ? OPERATORS_READY : Duration.ZERO, !operators.isEmpty());
        awaitSteady(components, steady, new StartupScope(List.of(namespace), Set.of(), operated));
    }

    /** Sets up the components of a stack whose manifests are applied, and returns when it is steady. */
    void awaitSteady(List<Component> components, List<SteadyCheck> steady, StartupScope scope) {
        var stuck = new StuckPods(testbed, scope, clock);
        try (var step = progress.begin("stack: waiting for steady state", USUALLY)) {
            try {
                settle(step, stuck, components);
                await(step, stuck, components::size, components.size(), () -> {
                    var unsteady = firstUnsteady(steady);
                    for (var component : components) {
                        if (component instanceof NeedsSetup setup
                                && setup.refusal().isPresent()) {
                            throw setup.refusal().orElseThrow();
                        }
                    }
                    unsteady.ifPresent(still -> repair(components, stuck));
                    return unsteady;
                });
                components.forEach(component -> {
                    if (component instanceof KeepsWrites kept) {
                        retry(kept::deleteEarlierWrites, CLEANUP_TIMEOUT);
                    }
                });
            } catch (Problem unsteady) {
                step.failed(unsteady.getMessage().lines().findFirst().orElse(""));
                throw unsteady;
            }
        }
    }

    private void repair(List<Component> components, StuckPods stuck) {
        NeedsRepair.repairAll(components).forEach(done -> {
            progress.report("stack: " + done);
            stuck.progressed();
        });
    }

    /**
     * Removes a deployment with another profile or other software. An update would leave its extra objects and immutable fields behind.
     *
     * @param software see {@link ComponentStack#upstreamSoftware}
     * @param outdated any other reason to remove it
     * @param inventory the objects that an ordered deployment created, including those outside the namespace
     */
    void makeRoom(Set<String> software, Optional<String> outdated, Inventory inventory) {
        var other = definition
                .deployedProfile(cluster)
                .filter(name ->
                        !name.equals(profile.name()) || !definition.runs(software, cluster) || outdated.isPresent());
        if (other.isPresent()) {
            var what = other.get().equals(profile.name())
                    ? outdated.orElse("the deployment with other flavours")
                    : "the deployment of profile " + other.get();
            try (var step = progress.begin("stack: removing " + what, Duration.ofSeconds(40))) {
                step.at(0, 1, "deleting namespace " + namespace);
                inventory.removeStack();
            }
        }
    }

    /** Removes what a deployment in ordered steps has left outside its namespace, if that namespace was deleted. */
    void removeRemains(Inventory inventory) {
        if (definition.deployedProfile(cluster).isEmpty()) {
            try (var step = progress.begin("stack: removing the remains of a deployment", Duration.ofSeconds(20))) {
                inventory.removeStack();
            }
        }
    }

    private void install(List<String> operators) {
        try (var step = progress.begin("stack: installing operators", Duration.ofSeconds(20))) {
            for (var i = 0; i < operators.size(); i++) {
                step.at(i, operators.size(), "operator " + (i + 1) + " of " + operators.size());
                new OperatorInstaller(cluster).apply(operators.get(i));
            }
        }
    }

    /**
     * @param timeout how long to retry a rejected manifest; an operator's webhook rejects objects until it has started
     * @param anyOrder whether later manifests may overtake a rejected one, so that their pods start while the operator does
     */
    private void apply(List<String> manifests, Duration timeout, boolean anyOrder) {
        try (var step = progress.begin("stack: applying manifests, profile " + profile.name(), Duration.ofSeconds(3))) {
            try {
                var left = anyOrder ? refusedOf(manifests) : manifests;
                var done = manifests.size() - left.size();
                for (var manifest : left) {
                    step.at(done, manifests.size(), "manifest " + (done + 1) + " of " + manifests.size());
                    retry(() -> cluster.apply(manifest), timeout);
                    done++;
                }
            } catch (RuntimeException refused) {
                step.failed("see below");
                throw refused;
            }
        }
    }

    /** Applies each manifest once, and returns those that were rejected. */
    private List<String> refusedOf(List<String> manifests) {
        var left = new ArrayList<String>();
        for (var manifest : manifests) {
            if (!succeeds(() -> cluster.apply(manifest))) {
                left.add(manifest);
            }
        }
        return left;
    }

    /** Retries an action until it succeeds or the time is up. */
    private void retry(Runnable act, Duration timeout) {
        try {
            act.run();
        } catch (Problem refused) {
            if (!polling.until(timeout, POLL_INTERVAL, () -> succeeds(act))) {
                throw refused;
            }
        }
    }

    private static boolean succeeds(Runnable act) {
        try {
            act.run();
            return true;
        } catch (Problem notYet) {
            return false;
        }
    }

    /** Sets up the components independently, because one's pods may only become Ready after another's setup. */
    private void settle(Progress.Step step, StuckPods stuck, List<Component> components) {
        var unsettled = new ArrayList<>(components);
        await(step, stuck, () -> components.size() - unsettled.size(), components.size(), () -> {
            var readiness = Readiness.take(cluster, namespace, known).of(components);
            var unsteady = new ArrayList<Unsteady>();
            for (var component : List.copyOf(unsettled)) {
                firstUnsteady(List.of(rolledOut(component, readiness), settled(component)))
                        .ifPresentOrElse(unsteady::add, () -> {
                            unsettled.remove(component);
                            stuck.progressed();
                        });
            }
            // A pod may be unable to start until an administrator acts, and the setup waits for it.
            repair(unsettled.stream().filter(NeedsSetup.class::isInstance).toList(), stuck);
            return unsteady.stream().findFirst();
        });
    }

    private static SteadyCheck rolledOut(Component component, Readiness readiness) {
        return SteadyCheck.named(component.id() + ": rolled out", () -> readiness.look(component));
    }

    private SteadyCheck settled(Component component) {
        return SteadyCheck.named(component.id() + ": set up", () -> {
            try {
                if (component instanceof NeedsSetup unfinished) {
                    unfinished.settle(profile);
                }
                return new Look(true, "set up");
            } catch (Problem notYet) {
                return new Look(false, notYet.getMessage());
            }
        });
    }

    private static Optional<Unsteady> firstUnsteady(List<SteadyCheck> checks) {
        for (var check : checks) {
            var look = SteadyChecks.look(check);
            if (!look.steady()) {
                return Optional.of(new Unsteady(check.toString(), look.seen()));
            }
        }
        return Optional.empty();
    }

    private void await(
            Progress.Step step, StuckPods stuck, IntSupplier done, int total, Supplier<Optional<Unsteady>> looking) {
        var left = timeout.plus(pulls.counted()).minus(clock.since(began));
        var login = new RefusedLogin(clock);
        var steady = polling.until(left, POLL_INTERVAL, () -> {
            var unsteady = looking.get();
            unsteady.ifPresent(found -> {
                failing.is(found);
                var fatal = refused.lasting()
                        .or(() -> stuck.hopeless(this::isAwaited))
                        .or(() -> login.lasting(found.seen(), stuck.idle()));
                if (fatal.isPresent()) {
                    throw fatal.orElseThrow();
                }
                step.at(done.getAsInt(), total, stuck.explained(failing.now()));
            });
            return unsteady.isEmpty();
        });
        if (!steady && pulls.recount()) {
            await(step, stuck, done, total, looking);
        } else if (!steady) {
            throw new Problem(
                    "the stack was not steady after " + DurationText.of(timeout) + ": " + failing + "\n"
                            + diagnosis(cluster, namespace, known),
                    "Fix the reported cause and run again."
                            + (definition.components().size() == 1 ? standbyAdvice(cluster, namespace) : ""));
        }
    }

    /** Other namespaces may hold the pods of other stacks, so those only count as progress. */
    private boolean isAwaited(PodStatus pod) {
        return pod.namespace().equals(namespace) && !known.has(Issue.Kind.PENDING, pod.controller());
    }

    static String standbyAdvice(Cluster cluster, String namespace) {
        try {
            return Readiness.take(cluster, namespace, ExpectedIssues.none()).standbyAdvice();
        } catch (RuntimeException unreachable) {
            return "";
        }
    }

    /** The last log lines of the pods that are not Ready, and the last warning events. */
    static String diagnosis(Cluster cluster, String namespace, ExpectedIssues known) {
        var text = new LinkedHashMap<String, String>();
        try {
            Readiness.take(cluster, namespace, known).unready().forEach(pod -> {
                var log = (cluster.log(namespace, pod.name(), true, LOG_LINES) + "\n"
                                + cluster.log(namespace, pod.name(), false, LOG_LINES))
                        .strip();
                text.put(Readiness.describe(pod) + ", its last log lines:", log.isEmpty() ? "(none)" : log);
            });
            var events = cluster.events(namespace).stream()
                    .filter(event -> event.type().equals("Warning"))
                    .map(Object::toString)
                    .toList();
            text.put(
                    "last warnings:",
                    events.isEmpty()
                            ? "(none)"
                            : String.join("\n", events.subList(Math.max(0, events.size() - EVENTS), events.size())));
        } catch (RuntimeException unreachable) {
            text.put("further diagnostics are unavailable:", String.valueOf(unreachable.getMessage()));
        }
        return text.entrySet().stream()
                .map(entry -> entry.getKey() + "\n  " + entry.getValue().replace("\n", "\n  "))
                .collect(Collectors.joining("\n"));
    }

    /** A failing check and its message. */
    private record Unsteady(String check, String seen) {}

    /** Tracks how long the same check has been failing. */
    private static final class Failing {
        private final Timekeeper clock;
        private Unsteady last = new Unsteady("", "not checked yet");
        private long since;
        private String sinceWallTime = "";

        Failing(Timekeeper clock) {
            this.clock = clock;
            since = clock.nanos();
        }

        void is(Unsteady now) {
            if (!last.check().equals(now.check())) {
                since = clock.nanos();
                sinceWallTime = clock.wallTime().toString();
            }
            last = now;
        }

        /** The text of the progress line. */
        String now() {
            return last.check() + " (" + DurationText.of(clock.since(since)) + "): " + last.seen();
        }

        @Override
        public String toString() {
            return "'" + last.check() + "' has been failing since " + sinceWallTime + " ("
                    + DurationText.of(clock.since(since)) + "): " + last.seen();
        }
    }
}
