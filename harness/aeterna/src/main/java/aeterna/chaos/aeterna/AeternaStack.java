package aeterna.chaos.aeterna;

import static org.apiguardian.api.API.Status.INTERNAL;
import static org.apiguardian.api.API.Status.STABLE;

import aeterna.chaos.aeterna.deploy.RealFlavours;
import aeterna.chaos.aeterna.deploy.StackManifests;
import aeterna.chaos.aeterna.deploy.StackSources;
import aeterna.chaos.aeterna.deploy.UpstreamOperators;
import aeterna.chaos.aeterna.observe.DuringZoneFaults;
import aeterna.chaos.aeterna.observe.ReachedFromZones;
import aeterna.chaos.aeterna.observe.ZoneView;
import aeterna.chaos.client.Endpoint;
import aeterna.chaos.cluster.StoreInstances;
import aeterna.chaos.model.Observer;
import aeterna.chaos.model.TestedRelease;
import aeterna.chaos.model.testbed.Capability;
import aeterna.chaos.observe.AlertWatch;
import aeterna.chaos.stack.ComponentAccess;
import aeterna.chaos.stack.ComponentStack;
import aeterna.chaos.stack.StackDefinition;
import aeterna.chaos.stack.StackSettings;
import aeterna.chaos.time.Timekeeper;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.apiguardian.api.API;

/** Aeterna's HA stack on a testbed. */
@API(status = STABLE)
public final class AeternaStack extends ComponentStack {
    /** The stack's namespace. */
    public static final String NAMESPACE = "aeterna";

    /** The stack's components, in dependency order. */
    @API(status = INTERNAL)
    public static final StackDefinition DEFINITION = new StackDefinition(
            NAMESPACE,
            List.of(
                    Postgres.SPEC,
                    Pooler.SPEC,
                    Qdrant.SPEC,
                    Cache.SPEC,
                    Opal.SPEC,
                    Api.SPEC,
                    PartnerGateway.SPEC,
                    Backup.SPEC,
                    Monitoring.SPEC));

    private final ComponentAccess access;
    private final RealFlavours upstream;

    /** Creates the stack without deploying it. */
    @API(status = INTERNAL)
    public AeternaStack(StackSettings settings) {
        this(settings, ComponentAccess.ALL);
    }

    private AeternaStack(StackSettings settings, ComponentAccess access) {
        super(DEFINITION, settings, access);
        this.access = access;
        upstream = RealFlavours.read(StackSources.of(settings).folder());
    }

    /** The stack for a scenario that uses those components and their dependencies. Its checks still cover all that is deployed. */
    @Override
    public AeternaStack limitedTo(Collection<String> used) {
        return new AeternaStack(settings(), new ComponentAccess(PartialStack.leftOut(used, profile(), false)));
    }

    /** Upstream's API needs a database that was prepared for its migrations at its creation (stack/flavours/real/api.yaml). */
    @Override
    protected Optional<String> outdated() {
        boolean added = settings().images().containsKey(RealFlavours.PREFIX + Api.ID)
                && DEFINITION.leftOut(settings().testbed().cluster()).contains(Api.ID);
        return added
                ? Optional.of("the deployment whose database was not created for the upstream API")
                : Optional.empty();
    }

    /** The API. */
    public Api api() {
        var api = component(Api.class);
        return Collections.disjoint(access.undeclared(), Api.MEMORY_STORES) ? api : api.withoutMemoryStores();
    }

    /** The API's memories, or points that go to Qdrant directly if the server stores no memories. */
    public Endpoint memoriesOrPoints() {
        return api().storesMemories() ? api().memories() : qdrant().anyPeerNamed("qdrant points");
    }

    @Override
    @API(status = INTERNAL)
    public TestedRelease release() {
        return ReleaseConditions.of(
                having(Api.class).stream().findFirst(),
                StackSources.of(settings()).release());
    }

    /** Aeterna's server reads all active tenants for each request of an administrator, so a whole run's tenants would overload it. */
    @Override
    @API(status = INTERNAL)
    public void archiveEarlierWrites() {
        if (having(Api.class).stream().anyMatch(Api::isUpstream)) {
            postgres().deactivateTenants();
        }
    }

    /** The database. */
    public Postgres postgres() {
        return component(Postgres.class);
    }

    /** The pods of the database, for reads from every instance. */
    public StoreInstances postgresInstances() {
        return new StoreInstances(settings().testbed(), NAMESPACE, StoreInstances.labelled(Postgres.LABELS), 5432);
    }

    /** The pods of the cache, for reads from every instance. */
    public StoreInstances cacheInstances() {
        return new StoreInstances(settings().testbed(), NAMESPACE, StoreInstances.labelled(Cache.LABELS), 6379);
    }

    /** The connection pooler in front of the database. */
    public Pooler pooler() {
        return component(Pooler.class);
    }

    /** The vector store. */
    public Qdrant qdrant() {
        return component(Qdrant.class);
    }

    /** The cache. */
    public Cache cache() {
        return component(Cache.class);
    }

    /** The OPAL servers, which notify policy engines of new data. */
    public Opal opal() {
        return component(Opal.class);
    }

    /** The database's backups. */
    public Backup backup() {
        return component(Backup.class);
    }

    /** Prometheus and Alertmanager. */
    public Monitoring monitoring() {
        return component(Monitoring.class);
    }

    /** Adds the connectivity of each zone and the alerts to the usual observers. */
    @Override
    public List<Observer> observers(Timekeeper time) {
        var observers = new ArrayList<>(super.observers(time));
        var seesZones = settings().testbed().capabilities().contains(Capability.TRAFFIC);
        var probed = having(ReachedFromZones.class).stream()
                .flatMap(component -> component.probedFromZones().stream())
                .toList();
        if (seesZones && !probed.isEmpty()) {
            observers.add(new DuringZoneFaults(new ZoneView(settings().testbed(), NAMESPACE, probed, time)));
        }

        having(Monitoring.class)
                .forEach(monitoring -> observers.add(
                        new AlertWatch(() -> monitoring.alertmanager().raised(), time)));
        return observers;
    }

    @Override
    public final SortedMap<String, String> flavours() {
        var images = settings().images();
        var flavours = new TreeMap<String, String>();
        for (var component : DEFINITION.deployedBy(profile())) {
            Optional.of(RealFlavours.PREFIX + component.id())
                    .filter(images::containsKey)
                    .or(() -> component.images().stream().findFirst())
                    .ifPresent(name -> flavours.put(
                            component.id(),
                            StackManifests.image(images, name).flavour().toString()));
        }
        return flavours;
    }

    /** The stack's manifests. */
    @API(status = INTERNAL)
    public final StackManifests manifests() {
        return StackManifests.of(
                        DEFINITION,
                        StackSources.of(settings()).folder(),
                        profile(),
                        settings().images())
                .beside(StackSources.of(settings()).release());
    }

    @Override
    protected List<String> texts() {
        return manifests().texts();
    }

    @Override
    protected List<String> operatorManifests() {
        return UpstreamOperators.manifests(manifests(), upstream, settings());
    }

    @Override
    protected Set<String> upstreamSoftware() {
        return StackManifests.software(upstream, settings().images());
    }
}
