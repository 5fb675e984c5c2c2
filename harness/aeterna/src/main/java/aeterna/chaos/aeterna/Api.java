package aeterna.chaos.aeterna;

import static org.apiguardian.api.API.Status.INTERNAL;
import static org.apiguardian.api.API.Status.STABLE;

import aeterna.chaos.aeterna.client.HttpEndpoint;
import aeterna.chaos.aeterna.client.MemoryEndpoint;
import aeterna.chaos.aeterna.deploy.AeternaRelease;
import aeterna.chaos.aeterna.deploy.RealFlavours;
import aeterna.chaos.aeterna.deploy.StackSources;
import aeterna.chaos.aeterna.observe.HasMetrics;
import aeterna.chaos.aeterna.observe.ReachedFromZones;
import aeterna.chaos.aeterna.observe.ZoneView.ProbedService;
import aeterna.chaos.client.Endpoint;
import aeterna.chaos.cluster.Cluster;
import aeterna.chaos.cluster.state.PodStatus;
import aeterna.chaos.cluster.state.Rollout;
import aeterna.chaos.model.Observer;
import aeterna.chaos.model.Probed;
import aeterna.chaos.model.Problem;
import aeterna.chaos.model.SteadyCheck;
import aeterna.chaos.stack.ComponentAccess;
import aeterna.chaos.stack.ComponentSpec;
import aeterna.chaos.stack.HasInstallation;
import aeterna.chaos.stack.HasSteadyChecks;
import aeterna.chaos.stack.Installation;
import aeterna.chaos.stack.KeepsWrites;
import aeterna.chaos.stack.NeedsSetup;
import aeterna.chaos.stack.Profile;
import aeterna.chaos.stack.ReplicatedComponent;
import aeterna.chaos.stack.Selection;
import aeterna.chaos.stack.StackContext;
import aeterna.chaos.stack.StackSettings;
import aeterna.chaos.time.Timekeeper;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.apiguardian.api.API;

/** The Aeterna API. As an endpoint, it sends tenant requests through the gateway. */
@API(status = STABLE)
public final class Api extends ReplicatedComponent
        implements HasSteadyChecks, KeepsWrites, HasMetrics, ReachedFromZones, HasInstallation, NeedsSetup {
    /** The component id, as used in {@code @Uses} and in profiles. */
    public static final String ID = "api";

    /** The name of the Deployment and of its HorizontalPodAutoscaler. */
    public static final String CONTROLLER = "aeterna";

    /** The gateway's node port. */
    private static final int NODE_PORT = 30080;

    /** The gateway needs this image in every flavour. */
    static final ComponentSpec SPEC = ComponentSpec.of(ID, Api::new, "api")
            .nodePorts(NODE_PORT)
            .needs(Postgres.ID, Pooler.ID, Qdrant.ID, Cache.ID)
            .keepingImages();

    /** The components that only memories need: tenants are served without them. */
    static final List<String> MEMORY_STORES = List.of(Qdrant.ID, Cache.ID);

    private static final int PORT = 8080;
    private static final String SCALED = "api: replicas match the autoscaler's desired count";
    private static final String NAME_LABEL = "app.kubernetes.io/name";
    private static final Map<String, String> LABELS =
            Map.of(NAME_LABEL, CONTROLLER, "app.kubernetes.io/instance", "aeterna");

    /** Prints the addresses that accept a connection within a second. */
    private static final String PROBE = "for address in \"$@\"; do if timeout 1 bash -c ': < /dev/tcp/$0/" + PORT
            + "' \"$address\"; then echo \"$address\"; fi;" + " done 2> /dev/null; true";

    private final Cluster cluster;
    private final String namespace;
    private final Selection pods;
    private final Selection probeSources;
    private final MemoryEndpoint memories;

    /** The stack's settings if Aeterna's own server runs; empty for the substitute. */
    private final Optional<StackSettings> upstream;

    private final boolean hasStores;
    private final String address;

    /** Created by the stack. */
    @API(status = INTERNAL)
    public Api(StackContext context) {
        this(
                context.cluster(),
                context.namespace(),
                Optional.of(context.settings()).filter(any -> context.isReal(ID)),
                Collections.disjoint(context.profile().leftOut(), MEMORY_STORES),
                context.http(NODE_PORT));
    }

    /** @param address such as {@code http://127.0.0.1:30080} */
    Api(Cluster cluster, String namespace, Optional<StackSettings> upstream, boolean hasStores, String address) {
        super(
                ID,
                "an API replica",
                new Selection(cluster, namespace, LABELS),
                hasStores ? new HttpEndpoint(ID, address) : HttpEndpoint.ofTenantsAlone(ID, address));
        memories = upstream.isPresent()
                ? MemoryEndpoint.ofUpstream(ID + " memories", address)
                : new MemoryEndpoint(ID + " memories", address);
        this.upstream = upstream;
        this.hasStores = hasStores;
        this.address = address;
        this.cluster = cluster;
        this.namespace = namespace;
        pods = new Selection(cluster, namespace, LABELS);
        // Any pod with a shell that is not the gateway.
        probeSources = new Selection(cluster, namespace, Postgres.LABELS);
    }

    /**
     * The endpoint for memories. A memory is stored in PostgreSQL and in Qdrant, and a search reads both.
     *
     * @throws Problem if the deployed API does not store memories, or the scenario does not declare Qdrant and the cache
     */
    public Endpoint memories() {
        if (!storesMemories()) {
            throw new Problem(
                    "this release of the upstream API does not store memories",
                    "Use stack.memoriesOrPoints() or api().memoriesOrTenants() in the scenario.");
        }
        if (!hasStores) {
            throw ComponentAccess.refusal(String.join(" and ", MEMORY_STORES));
        }
        return memories;
    }

    /** The endpoint for memories, or that for tenants if the server stores no memories. */
    public Endpoint memoriesOrTenants() {
        return storesMemories() ? memories() : this;
    }

    boolean storesMemories() {
        return upstream.map(settings -> StackSources.of(settings).memories().of(memories))
                .orElse(true);
    }

    boolean isUpstream() {
        return upstream.isPresent();
    }

    /** Asks the server what it can do, while the deployment still retries. */
    @Override
    @API(status = INTERNAL)
    public void settle(Profile profile) {
        var _ = storesMemories();
    }

    private Optional<AeternaRelease> release() {
        return upstream.flatMap(settings -> StackSources.of(settings).release());
    }

    @Override
    @API(status = INTERNAL)
    public Optional<Installation> installation() {
        return release().map(release -> {
            var settings = upstream.orElseThrow();
            return release.chart()
                    .installation(
                            settings,
                            settings.images().get(RealFlavours.PREFIX + ID).build());
        });
    }

    /** The same for a scenario that does not declare the stores of memories. */
    Api withoutMemoryStores() {
        return new Api(cluster, namespace, upstream, false, address);
    }

    @Override
    public List<Endpoint> endpoints() {
        return !isUpstream() && hasStores ? List.of(this, memories) : List.of(this);
    }

    @Override
    public void deleteEarlierWrites() {
        if (isUpstream() || !hasStores) {
            return;
        }
        try {
            memories.deleteAll();
        } catch (IOException refused) {
            throw new Problem(
                    "cannot delete the memories of earlier runs through the API: " + refused.getMessage(),
                    "Check the API pods with `./chaos status`.",
                    refused);
        }
    }

    @Override
    public List<String> controllers() {
        return List.of(CONTROLLER, "aeterna-gateway");
    }

    /** The gateway stays on the control plane. */
    @Override
    public List<String> stateless() {
        return List.of(CONTROLLER);
    }

    @Override
    public Map<String, String> metricsLabels() {
        return Map.of(NAME_LABEL, CONTROLLER);
    }

    @Override
    @API(status = INTERNAL)
    public List<ProbedService> probedFromZones() {
        return List.of(new ProbedService(ID, NAME_LABEL, CONTROLLER, PORT));
    }

    @Override
    public List<SteadyCheck> steady(Profile profile) {
        return List.of(SteadyCheck.named(SCALED, () -> scaledUpTo("maxReplicas", profile)), policyEnforced());
    }

    /** Passes when the autoscaler has scaled the Deployment down to its minimum. */
    public SteadyCheck atItsFewest(Profile profile) {
        return SteadyCheck.named(
                "api: replicas are at the autoscaler's minimum", () -> scaledUpTo("minReplicas", profile));
    }

    /** A release has its own limits, and may have no autoscaler. */
    private SteadyCheck.Look scaledUpTo(String limit, Profile profile) {
        if (!isUpstream()) {
            return scaled(profile.number("api.minReplicas"), profile.number("api." + limit))
                    .look();
        }
        return cluster.manifest("autoscaling/v2", "HorizontalPodAutoscaler", namespace, CONTROLLER)
                .map(autoscaler -> autoscaler.get("spec"))
                .map(spec -> scaled(
                                spec.numberAt("minReplicas").orElse(1),
                                spec.numberAt(limit).orElse(1))
                        .look())
                .orElseGet(() -> new SteadyCheck.Look(true, "there is no autoscaler"));
    }

    /** The autoscaler has metrics, and there are as many replicas as it wants. */
    SteadyCheck scaled(int least, int most) {
        return SteadyCheck.named(SCALED, () -> {
            var autoscaler = cluster.autoscalers(namespace).stream()
                    .filter(one -> one.name().equals(CONTROLLER))
                    .findFirst();
            var wanted = cluster.rollouts(namespace).stream()
                    .filter(one -> one.name().equals(CONTROLLER))
                    .mapToInt(Rollout::wanted)
                    .findFirst();
            if (autoscaler.isEmpty() || wanted.isEmpty()) {
                return new SteadyCheck.Look(false, "the HorizontalPodAutoscaler or its Deployment does not exist");
            }
            var status = autoscaler.get();
            var replicas = wanted.getAsInt();
            // The autoscaler's status may predate a change to its limits.
            var within = replicas >= least && replicas <= most;
            return new SteadyCheck.Look(
                    status.scaling() && status.current() == status.desired() && status.desired() == replicas && within,
                    replicas + " replicas, the autoscaler reports " + status.current() + " and wants "
                            + status.desired()
                            + " (" + least + " to " + most + ")"
                            + (status.scaling()
                                    ? ""
                                    : ", and has no metrics: "
                                            + (status.reason().isEmpty() ? "no status yet" : status.reason())));
        });
    }

    /** Passes when pods other than the gateway cannot connect. Not every network plugin enforces a NetworkPolicy. */
    SteadyCheck policyEnforced() {
        return SteadyCheck.named("api: the NetworkPolicy admits only the gateway", () -> {
            var probed = probe();
            if (probed.isEmpty()) {
                return new SteadyCheck.Look(false, "no source pod or no API pod is Ready for the connection test");
            }
            return new SteadyCheck.Look(
                    probed.get().admittedBy().isEmpty(),
                    probed.get().who() + " is " + probed.get()
                            + (probed.get().admittedBy().isEmpty()
                                    ? ""
                                    : ": this cluster's network does not enforce the policy aeterna-network-policy"));
        });
    }

    /** Tries to connect to every API pod every two seconds, from a pod that the NetworkPolicy should block. */
    public Observer networkPolicyProbe(Timekeeper time) {
        return new NetworkPolicyProbe(this::probe, time);
    }

    private Optional<Probed> probe() {
        var source = probeSources.alive().stream().findFirst();
        var addresses = pods.alive().stream().collect(Collectors.toMap(PodStatus::address, PodStatus::name));
        if (source.isEmpty() || addresses.isEmpty()) {
            return Optional.empty();
        }
        var command = new ArrayList<>(List.of("bash", "-c", PROBE, "probe"));
        command.addAll(addresses.keySet().stream().sorted().toList());
        var admittedBy = cluster.exec(namespace, source.get().name(), command.toArray(String[]::new))
                .lines()
                .filter(address -> !address.isBlank())
                .map(address -> addresses.getOrDefault(address, address))
                .sorted()
                .toList();
        return Optional.of(new Probed(source.get().name(), addresses.size(), admittedBy));
    }
}
