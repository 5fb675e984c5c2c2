package aeterna.chaos.own;

import static org.apiguardian.api.API.Status.INTERNAL;
import static org.apiguardian.api.API.Status.STABLE;

import aeterna.chaos.client.ApiSource;
import aeterna.chaos.client.Endpoint;
import aeterna.chaos.cluster.state.PodStatus;
import aeterna.chaos.custom.CustomComponent;
import aeterna.chaos.custom.connect.ConsistencyWorkloads;
import aeterna.chaos.custom.connect.NodePortClaims;
import aeterna.chaos.custom.connect.NodePortClients;
import aeterna.chaos.custom.connect.PodClients;
import aeterna.chaos.custom.connect.UserWorkloads;
import aeterna.chaos.custom.deploy.CustomManifests;
import aeterna.chaos.custom.deploy.DeploymentPreflight;
import aeterna.chaos.fault.change.ChangeSource;
import aeterna.chaos.fault.spec.FaultSpec;
import aeterna.chaos.format.Nearest;
import aeterna.chaos.model.Observer;
import aeterna.chaos.model.Problem;
import aeterna.chaos.model.SteadyCheck;
import aeterna.chaos.model.Target;
import aeterna.chaos.probe.Probes;
import aeterna.chaos.stack.Component;
import aeterna.chaos.stack.ComponentSpec;
import aeterna.chaos.stack.ComponentStack;
import aeterna.chaos.stack.ExpectedIssues;
import aeterna.chaos.stack.Profile;
import aeterna.chaos.stack.Selection;
import aeterna.chaos.stack.StackDefinition;
import aeterna.chaos.stack.StackSettings;
import aeterna.chaos.stackfile.ClientSpec;
import aeterna.chaos.stackfile.LeaderSpec;
import aeterna.chaos.stackfile.ServiceObjectives;
import aeterna.chaos.stackfile.ServiceRef;
import aeterna.chaos.stackfile.StackFile;
import aeterna.chaos.stackfile.UserWork;
import aeterna.chaos.time.Timekeeper;
import aeterna.chaos.workload.Workload;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apiguardian.api.API;

/** A custom stack on a testbed or in an existing cluster. A scenario receives it as a parameter. */
@API(status = STABLE)
public final class OwnStack extends ComponentStack {
    private final StackFile file;
    private final CustomManifests manifests;
    private final Map<String, String> imageIds;

    /**
     * Creates the stack without deploying it.
     *
     * @param manifests empty if the stack is already deployed
     * @param imageIds the ids of the images of clients, loads and checks, by the reference in the stack file
     */
    @API(status = INTERNAL)
    public OwnStack(StackFile file, CustomManifests manifests, Map<String, String> imageIds, StackSettings settings) {
        super(
                new StackDefinition(
                        file.namespace(),
                        List.of(ComponentSpec.of(
                                file.name(),
                                context -> new CustomComponent(
                                        context,
                                        file.with(file.clients().stream()
                                                .map(manifests::fitted)
                                                .toList()),
                                        manifests)))),
                settings);
        this.file = file;
        this.manifests = manifests;
        this.imageIds = Map.copyOf(imageIds);
    }

    /** The only profile of a custom stack. It is named after the stack, and has the stack file's node timers. */
    @API(status = INTERNAL)
    public static Profile profile(StackFile file) {
        var testbed = file.nodeTimers().map(timers -> Map.of("timers", timers)).orElse(Map.of());
        return new Profile(
                file.name(),
                new TreeMap<>(Map.of("profile.name", file.name())),
                List.of(),
                List.of(),
                ExpectedIssues.none(),
                Map.of(),
                List.of(),
                testbed,
                Set.of());
    }

    /** The stack file. */
    @API(status = INTERNAL)
    public StackFile file() {
        return file;
    }

    /** The manifests, with the images of the nodes. */
    @API(status = INTERNAL)
    public CustomManifests manifests() {
        return manifests;
    }

    /** Makes the clients' routes follow their Services, for an experiment that may change those. */
    @API(status = INTERNAL)
    public Observer followingServices() {
        return recorder -> component().clientSide().followServices(settings().clock())::close;
    }

    /** The manifests and images of a change that an experiment declares. */
    @API(status = INTERNAL)
    public ChangeSource change(String experiment, FaultSpec fault) {
        var found = manifests.changes().stream()
                .filter(change -> change.experiment().equals(experiment)
                        && change.spec().fault().equals(fault))
                .findFirst()
                .orElseThrow();
        if (!component().clientSide().adaptations().isEmpty() && found.altersPolicies(manifests.objects())) {
            throw found.spec()
                    .place()
                    .problem(
                            "this change alters a NetworkPolicy, but the clients bypass the policies and would not notice",
                            "Use clients that the policies admit, such as one on the ingress controller.");
        }
        return found.source(file.namespace(), manifests.substitutes());
    }

    /** A stack without {@code deploy} has no installation, but its clients on a testbed still need their node ports. */
    @Override
    protected void requireAccepted() {
        if (!settings().testbed().disposable()) {
            return;
        }
        var cluster = settings().testbed().cluster();

        new NodePortClaims(cluster).take(file);
        new DeploymentPreflight(cluster, file, manifests, Map.of()).check(object -> true);
    }

    @Override
    @API(status = INTERNAL)
    public Set<String> clientServices() {
        return Stream.concat(
                        file.clients().stream().map(ClientSpec::serviceRef),
                        file.userWork().clients().stream().flatMap(client -> client.container().service().stream()))
                .filter(service -> service.namespace().orElse(namespace()).equals(namespace()))
                .map(ServiceRef::name)
                .collect(Collectors.toSet());
    }

    @Override
    @API(status = INTERNAL)
    public List<String> adaptations() {
        return Stream.concat(
                        file.source().stream()
                                .flatMap(deploy -> deploy.changes().statements(manifests.objects()).stream()),
                        component().clientSide().adaptations().stream())
                .toList();
    }

    private CustomComponent component() {
        return component(CustomComponent.class);
    }

    /** The names of the stack's Deployments and StatefulSets. */
    public List<String> controllers() {
        return component().controllers();
    }

    /** The names of the stack's Deployments. */
    public List<String> deployments() {
        return component().deployments();
    }

    /** The endpoint of a client in the stack file. */
    public Endpoint endpoint(String client) {
        return named(client, component().endpoints(), Endpoint::toString, "client");
    }

    /** The URL at which your own code reaches the Service of an HTTP client in the stack file, such as {@code http://127.0.0.1:30800}. */
    public String url(String client) {
        var spec = named(client, file.clients(), ClientSpec::name, "client");
        if (!(component().clientSide() instanceof NodePortClients ports)) {
            throw new Problem(
                    client + " is reachable only from inside the cluster",
                    "Use the clients of the stack file: .under(stack.clients()).");
        }
        return (spec.tls().isPresent() ? "https://" : "http://")
                + ports.address(file.clients().indexOf(spec));
    }

    /**
     * The workload of all clients in the stack file. They run in this process on a testbed, and in {@link #probes} in an existing cluster.
     * It includes the file's container clients, background loads and checks, and the workloads for its promises about reads and registers.
     */
    public Workload clients() {
        return clients(file.objectives());
    }

    /** The same for an experiment that has its own promises. */
    @API(status = INTERNAL)
    public Workload clients(ServiceObjectives objectives) {
        return clients(objectives, file.userWork(), component().clientSide().clients());
    }

    /** The same on a testbed, without the named clients, loads and checks, and with the release's OpenAPI documents. */
    @API(status = INTERNAL)
    public Workload clientsWithout(Set<String> removed, Map<String, ApiSource> released, ServiceObjectives objectives) {
        var work = file.userWork();
        var kept = work.clients().stream()
                .filter(client -> !removed.contains(client.name()))
                .toList();
        return clients(
                objectives,
                new UserWork(
                        kept,
                        work.loads().stream()
                                .filter(load -> !removed.contains(load.name()))
                                .toList(),
                        work.checks().stream()
                                .filter(check -> !removed.contains(check.name()))
                                .toList()),
                ((NodePortClients) component().clientSide()).clientsWithout(removed, released));
    }

    private Workload clients(ServiceObjectives objectives, UserWork work, Workload builtIn) {
        var containers = new UserWorkloads(
                work,
                settings().testbed(),
                file.namespace(),
                imageIds,
                settings().clock());
        var clients = containers.with(builtIn, file.promises().noDataLoss());
        return objectives.consistency().clients().isEmpty()
                ? clients
                : new ConsistencyWorkloads(clients, objectives.consistency(), file, this::endpoint, containers);
    }

    /** Checks that the clients themselves work, such as that their pods respond. Pass them to {@code Experiment.abortUnless}. */
    public SteadyCheck[] clientHealthChecks() {
        return component().clientSide().required().toArray(SteadyCheck[]::new);
    }

    @Override
    @API(status = INTERNAL)
    public List<Observer> observers(Timekeeper time) {
        return Stream.concat(
                        super.observers(time).stream(), Stream.of(component().connections()))
                .toList();
    }

    /** The client pods in an existing cluster; empty on a testbed. */
    @API(status = INTERNAL)
    public Optional<Probes> probes() {
        return component().clientSide() instanceof PodClients inside ? Optional.of(inside.probes()) : Optional.empty();
    }

    @Override
    public Optional<String> clientRunLabel() {
        return probes().map(Probes::run);
    }

    @Override
    @API(status = INTERNAL)
    public List<String> removeTestData() {
        return component().clientSide() instanceof PodClients inside ? inside.removeTestData() : List.of();
    }

    @Override
    public void closeClients() {
        probes().ifPresent(Probes::close);
    }

    /** Checks only the workloads, because the clients' health checks write to the stack's databases. */
    @Override
    public SteadyCheck status(Component component) {
        return rolledOut(component);
    }

    /** Those of the pods that the clients' requests reach now. All of them if none is known to be reached. */
    @API(status = INTERNAL)
    public List<PodStatus> withTraffic(List<PodStatus> pods) {
        return component().connections().withTraffic(pods);
    }

    /** A random Ready pod of a Deployment or StatefulSet, preferably one that has traffic. */
    public Target podOf(String controller) {
        named(controller, controllers(), name -> name, "Deployment or StatefulSet");
        return Selection.anyOf("a pod of " + controller, () -> withTraffic(pods(List.of(controller))));
    }

    /** A random Ready pod of the stack, preferably one that has traffic. */
    public Target anyPod() {
        return Selection.anyOf(
                "a pod of " + file.name(),
                () -> withTraffic(controllers().isEmpty() ? replaceablePods() : pods(controllers())));
    }

    /** The current leader of a group under {@code leaders} in the stack file. */
    public Target leader(String group) {
        var leader = named(group, file.leaders(), LeaderSpec::name, "leader group");
        return Selection.target(
                "the leader of " + group,
                random -> List.of(component().leaders().one(leader)),
                failureMode -> Optional.empty());
    }

    /** For a stack without Deployments and StatefulSets, such as a database whose pods an operator creates. */
    private List<PodStatus> replaceablePods() {
        var pods = new Selection(settings().testbed().cluster(), file.namespace(), Map.of())
                .alive().stream().filter(PodStatus::isReschedulable).toList();
        if (pods.isEmpty()) {
            throw noReadyPod(file.name());
        }
        return pods;
    }

    /** The Ready pods, ordered by workload so that a seed always selects the same pod. */
    private List<PodStatus> pods(List<String> ofControllers) {
        var all = settings().testbed().cluster().pods(file.namespace(), Map.of()).stream()
                .filter(pod -> pod.ready() && !pod.terminating())
                .collect(Collectors.groupingBy(PodStatus::controller));
        for (var name : ofControllers) {
            if (!all.containsKey(name)) {
                throw noReadyPod(name);
            }
        }
        return ofControllers.stream().flatMap(name -> all.get(name).stream()).toList();
    }

    private static <T> T named(String name, List<T> known, Function<T, String> nameOf, String what) {
        var names = known.stream().map(nameOf).toList();
        if (!names.contains(name)) {
            throw new Problem("unknown " + what + " '" + name + "'", Nearest.remedy(name, names));
        }
        return known.get(names.indexOf(name));
    }

    private static Problem noReadyPod(String owner) {
        return new Problem("no pod of " + owner + " is Ready", "Check the pods with `./chaos status --stack FILE`.");
    }
}
