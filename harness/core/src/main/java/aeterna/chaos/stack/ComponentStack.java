package aeterna.chaos.stack;

import static org.apiguardian.api.API.Status.INTERNAL;
import static org.apiguardian.api.API.Status.STABLE;

import aeterna.chaos.client.Endpoint;
import aeterna.chaos.cluster.Cluster;
import aeterna.chaos.cluster.ConfigurationChecksum;
import aeterna.chaos.cluster.Inventory;
import aeterna.chaos.cluster.state.PodStatus;
import aeterna.chaos.model.Entry;
import aeterna.chaos.model.Evidence;
import aeterna.chaos.model.Issue;
import aeterna.chaos.model.Observer;
import aeterna.chaos.model.Problem;
import aeterna.chaos.model.Progress;
import aeterna.chaos.model.SteadyCheck;
import aeterna.chaos.model.TestedRelease;
import aeterna.chaos.observe.RoleWatch;
import aeterna.chaos.time.Timekeeper;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;
import org.apiguardian.api.API;

/** A stack on a testbed: the components that a {@link StackDefinition} lists, with their health checks. */
@API(status = STABLE)
public class ComponentStack {
    private final StackDefinition definition;
    private final StackSettings settings;
    private final Cluster cluster;
    private final Profile profile;
    private final List<Component> components;
    private final ExpectedIssues known;
    private final ComponentAccess access;

    /** Creates the stack without deploying it. */
    @API(status = INTERNAL)
    public ComponentStack(StackDefinition definition, StackSettings settings) {
        this(definition, settings, ComponentAccess.ALL);
    }

    /** The same for a scenario that may only ask for some of the components. */
    protected ComponentStack(StackDefinition definition, StackSettings settings, ComponentAccess access) {
        this.access = access;
        this.definition = definition;
        this.settings = settings;
        cluster = settings.testbed().cluster();
        profile = settings.profile();
        known = profile.expected().on(settings.testbed().topology());
        var made = new ArrayList<Component>();
        definition
                .deployedBy(profile)
                .forEach(spec ->
                        made.add(spec.factory().apply(new StackContext(definition, settings, List.copyOf(made)))));
        components = List.copyOf(made);
    }

    /** The stack's namespace. */
    public final String namespace() {
        return definition.namespace();
    }

    /** The stack's testbed, profile and images. */
    @API(status = INTERNAL)
    public final StackSettings settings() {
        return settings;
    }

    /** All components, in dependency order. */
    public final List<Component> components() {
        return components;
    }

    /** The components that implement an interface, in dependency order. */
    @API(status = INTERNAL)
    public final <T> List<T> having(Class<T> ability) {
        return components.stream()
                .filter(ability::isInstance)
                .map(ability::cast)
                .toList();
    }

    /** The stack as a scenario sees it that uses only those components. By default the scenario may use all of them. */
    public ComponentStack limitedTo(Collection<String> used) {
        return this;
    }

    /** How the stack was changed for the testbed, for the conditions of a result. */
    @API(status = INTERNAL)
    public List<String> adaptations() {
        return List.of();
    }

    /** The run label of the pods in which the stack's clients run; empty if the clients run in this process. */
    public Optional<String> clientRunLabel() {
        return Optional.empty();
    }

    /** Removes the clients' data from an existing cluster, before {@link #closeClients}. Returns a line for each failure. */
    @API(status = INTERNAL)
    public List<String> removeTestData() {
        return List.of();
    }

    /** Deletes the client pods, if there are any. The session calls it after the last experiment. */
    public void closeClients() {}

    /** The component of that type. */
    public final <T extends Component> T component(Class<T> type) {
        return access.to(type, components, settings.profile());
    }

    /**
     * The Deployments and StatefulSets whose pods can run on any worker. The component with the most dependencies comes first. The order
     * must not change, because it appears in the promise names that baselines store.
     */
    public final List<String> stateless() {
        return components.stream()
                .sorted(Comparator.comparingInt((Component component) ->
                                definition.component(component.id()).needs().size())
                        .reversed())
                .filter(HasPlacement.class::isInstance)
                .flatMap(component -> ((HasPlacement) component).stateless().stream())
                .toList();
    }

    /** The StatefulSets whose pods are bound to a node by a local volume. */
    public final List<String> nodeBound() {
        return having(HasPlacement.class).stream()
                .flatMap(component -> component.nodeBound().stream())
                .toList();
    }

    /** The stack's configuration. */
    public final Profile profile() {
        return profile;
    }

    /** The flavour of each component's image; empty for a stack without flavours. */
    public SortedMap<String, String> flavours() {
        return new TreeMap<>();
    }

    /** What runs as the application of a built-in stack. The stack must be deployed. */
    @API(status = INTERNAL)
    public TestedRelease release() {
        return TestedRelease.UNKNOWN;
    }

    /** The evidence that the components collect after an experiment. */
    @API(status = INTERNAL)
    public final List<Evidence> evidence() {
        return having(HasEvidence.class).stream()
                .flatMap(component -> component.evidence().stream())
                .toList();
    }

    /** The observers that record the roles of the stack's pods during a run. */
    public List<Observer> observers(Timekeeper time) {
        var observers = new ArrayList<Observer>();
        components.forEach(component -> {
            if (component instanceof HasRoles leading) {
                leading.rolesApart().forEach(part -> observers.add(new RoleWatch(component.id(), part, time)));
            }
        });
        return observers;
    }

    /** Observers that each record once what a component is waiting for. */
    public final List<Observer> waits(Timekeeper time) {
        return components.stream()
                .filter(HasWaits.class::isInstance)
                .<Observer>map(component -> recorder -> {
                    ((HasWaits) component)
                            .reportWaits(wait -> recorder.record(new Entry.Waiting(
                                    time.nanos(), component.id(), wait.telling(), wait.what(), wait.confirms())));
                    return () -> {};
                })
                .toList();
    }

    /** Every deployed component is rolled out, no pod is starting or terminating, and every endpoint answers a request. */
    public final SteadyCheck everythingReady() {
        return readyWith(components.stream()
                .<Endpoint>flatMap(component -> component.endpoints().stream())
                .toList());
    }

    /** The same with other endpoints. */
    @API(status = INTERNAL)
    public final SteadyCheck readyWith(List<Endpoint> endpoints) {
        var checks = new ArrayList<SteadyCheck>();
        var polls = new ReadinessPolls(this::readiness, () -> cluster.recentPods(definition.namespace(), Map.of()));
        checks.add(SteadyCheck.named("all pods are Ready", () -> polls.next().look(components)));
        installation().flatMap(Installation::ready).ifPresent(checks::add);
        endpoints.forEach(one -> checks.add(SteadyChecks.open(one)));
        return SteadyChecks.all("everything is ready", checks);
    }

    /** The health check that {@code status} shows for a component. It must not write to the user's data. */
    public SteadyCheck status(Component component) {
        return steady(component);
    }

    /** The component's workloads are rolled out, and their pods are Ready. */
    protected final SteadyCheck rolledOut(Component component) {
        var name = component.id() + ": rolled out";
        var workloads = SteadyCheck.named(
                name,
                () -> Readiness.watched(cluster, namespace(), known)
                        .of(components)
                        .look(component));
        return installation()
                .flatMap(Installation::ready)
                .map(ready -> SteadyChecks.all(name, List.of(workloads, ready)))
                .orElse(workloads);
    }

    /** One component is healthy: its pods are Ready, its endpoints respond, and its own checks pass. */
    public final SteadyCheck steady(Component component) {
        var checks = new ArrayList<>(List.of(rolledOut(component)));
        component.endpoints().forEach(endpoint -> checks.add(SteadyChecks.open(endpoint)));
        required(component, own -> own.steady(profile)).forEach(checks::add);
        return SteadyChecks.all(component.id() + " is steady", checks);
    }

    /** One component and its dependencies are healthy. The rest of the stack is not checked. */
    public final SteadyCheck steadyWithNeeds(Component component) {
        var needed = definition.withNeeds(component.id());
        return SteadyChecks.all(
                component.id() + " and its dependencies are steady",
                components.stream()
                        .filter(one -> needed.contains(one.id()))
                        .map(this::steady)
                        .toList());
    }

    /** A component's own checks, without those that are known to fail. */
    private Stream<SteadyCheck> required(Component component, Function<HasSteadyChecks, List<SteadyCheck>> which) {
        var checks = component instanceof HasSteadyChecks more ? which.apply(more) : List.<SteadyCheck>of();
        return checks.stream().filter(check -> !known.has(Issue.Kind.UNSTEADY, check.toString()));
    }

    /** {@link #everythingReady} and each component's own health checks. */
    public final List<SteadyCheck> steady() {
        return all(own -> own.steady(profile));
    }

    /** The same without the checks that only some scenarios wait for, such as a base backup. */
    public final List<SteadyCheck> usable() {
        return all(own -> own.usable(profile));
    }

    private List<SteadyCheck> all(Function<HasSteadyChecks, List<SteadyCheck>> which) {
        return Stream.concat(Stream.of(everythingReady()), components.stream().flatMap(one -> required(one, which)))
                .toList();
    }

    /**
     * Evicts a replica of each stateless workload that is crowded in one zone while another zone lacks one, as a descheduler would; the
     * scheduler puts its replacement where it belongs.
     *
     * @return the pods that are evicted; empty when all are evenly spread, or a budget forbids it
     */
    @API(status = INTERNAL)
    public final List<String> evenOut() {
        var rebalancer =
                new Rebalancer(settings.testbed().topology(), readiness().pods());
        return stateless().stream()
                .flatMap(workload -> rebalancer.surplus(workload).stream())
                .filter(pod ->
                        cluster.evict(pod.namespace(), pod.name(), pod.uid()).accepted())
                .map(PodStatus::name)
                .toList();
    }

    /** Applies the manual repairs of a stack that does not recover by itself, and returns one line for each. */
    @API(status = INTERNAL)
    public final List<String> repair() {
        return NeedsRepair.repairAll(components);
    }

    /** Deletes the data that clients wrote in earlier experiments, so that every experiment starts with stores of the same size. */
    @API(status = INTERNAL)
    public final void deleteEarlierWrites() {
        having(KeepsWrites.class).forEach(KeepsWrites::deleteEarlierWrites);
    }

    /** Keeps the data of earlier experiments readable, but from slowing the next one down. Most stacks need nothing for that. */
    @API(status = INTERNAL)
    public void archiveEarlierWrites() {}

    private Readiness readiness() {
        return Readiness.take(cluster, definition.namespace(), known).of(components);
    }

    /** The profile's known issues on this testbed. */
    @API(status = INTERNAL)
    public final ExpectedIssues known() {
        return known;
    }

    /**
     * Deploys or updates the stack, and waits until it is steady. This takes seconds if it is already healthy.
     *
     * @param timeout how long to wait
     * @throws Problem when it does not become steady: which check, since when, the last log lines, events
     */
    @API(status = INTERNAL)
    public final void deploy(Progress progress, Duration timeout) {
        var deployer = new StackDeployer(definition, settings, progress, timeout, known);
        var software = upstreamSoftware();
        var inventory = new Inventory(settings.testbed(), namespace(), settings.clock());
        var steps = installation();
        var manifests = ConfigurationChecksum.annotate(texts());
        // A stack that deploys nothing tests what is there, so it must remove nothing.
        if (steps.isPresent() || !manifests.isEmpty()) {
            var hadSteps = inventory.exists();
            if (hadSteps) {
                deployer.removeRemains(inventory);
            }
            var outdated = steps.map(installation -> installation.outdated(inventory))
                    .orElseGet(() -> hadSteps ? Optional.of("the deployment from a list or a chart") : outdated());
            deployer.makeRoom(software, outdated, inventory);
        }
        if (steps.isEmpty()) {
            requireAccepted();
            deployer.carryOut(operatorManifests(), manifests, components, usable());
            return;
        }
        if (!manifests.isEmpty()) {
            var earlier = components.stream()
                    .takeWhile(component -> !(component instanceof HasInstallation))
                    .toList();
            var healthy = earlier.stream()
                    .flatMap(component -> Stream.concat(
                            component.endpoints().stream().map(SteadyChecks::open),
                            required(component, own -> own.usable(profile))))
                    .toList();
            deployer.carryOut(operatorManifests(), manifests, earlier, healthy);
        }
        steps.orElseThrow().install(inventory, progress, timeout);
        // Each step had its own time limit.
        new StackDeployer(definition, settings, progress, timeout, known)
                .awaitSteady(components, usable(), steps.orElseThrow().scope());
    }

    private Optional<Installation> installation() {
        return having(HasInstallation.class).stream().findFirst().flatMap(HasInstallation::installation);
    }

    /** Describes the current deployment, as "the deployment with …", if it must be removed instead of updated. */
    protected Optional<String> outdated() {
        return Optional.empty();
    }

    /**
     * Validates the manifests against the cluster before they are applied.
     *
     * @throws Problem listing the errors
     */
    protected void requireAccepted() {}

    /** The manifests to apply, in order. */
    protected List<String> texts() {
        return List.of();
    }

    /** The manifests of the operators to install before {@link #texts}. */
    protected List<String> operatorManifests() {
        return List.of();
    }

    /** Identifies the upstream software that the components run. A deployment with other software is removed instead of updated. */
    protected Set<String> upstreamSoftware() {
        return Set.of();
    }

    /** The Services of its namespace that its clients name; empty if unknown. */
    @API(status = INTERNAL)
    public Set<String> clientServices() {
        return Set.of();
    }
}
