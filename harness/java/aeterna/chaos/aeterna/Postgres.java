package aeterna.chaos.aeterna;

import static org.apiguardian.api.API.Status.INTERNAL;
import static org.apiguardian.api.API.Status.STABLE;

import aeterna.chaos.client.Endpoint;
import aeterna.chaos.client.SqlEndpoint;
import aeterna.chaos.cluster.Cluster;
import aeterna.chaos.cluster.DisruptionBudget;
import aeterna.chaos.cluster.PodStatus;
import aeterna.chaos.model.Evidence;
import aeterna.chaos.model.Flaw;
import aeterna.chaos.model.Problem;
import aeterna.chaos.model.SteadyCheck;
import aeterna.chaos.model.SteadyCheck.Look;
import aeterna.chaos.model.Target;
import aeterna.chaos.model.Wait;
import aeterna.chaos.observe.ZoneView.ProbedService;
import aeterna.chaos.stack.Component;
import aeterna.chaos.stack.ComponentSpec;
import aeterna.chaos.stack.HasEvidence;
import aeterna.chaos.stack.HasFlaws;
import aeterna.chaos.stack.HasMetrics;
import aeterna.chaos.stack.HasPlacement;
import aeterna.chaos.stack.HasRoles;
import aeterna.chaos.stack.HasSteadyChecks;
import aeterna.chaos.stack.HasWaits;
import aeterna.chaos.stack.KeepsWrites;
import aeterna.chaos.stack.LedPods;
import aeterna.chaos.stack.NeedsHelp;
import aeterna.chaos.stack.Profile;
import aeterna.chaos.stack.ReachedFromZones;
import aeterna.chaos.stack.Selection;
import aeterna.chaos.stack.StackContext;
import aeterna.chaos.time.Timekeeper;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apiguardian.api.API;

/** PostgreSQL, managed by CloudNativePG: one primary and streaming standbys. */
@API(status = STABLE)
public class Postgres
        implements Component,
                HasRoles,
                HasPlacement,
                HasSteadyChecks,
                KeepsWrites,
                NeedsHelp,
                HasFlaws,
                HasWaits,
                HasEvidence,
                HasMetrics,
                ReachedFromZones {
    /** The component id, as used in {@code @Uses} and in profiles. */
    public static final String ID = "postgres";

    /** The name of the Cluster resource, which owns the pods. */
    public static final String CONTROLLER = "aeterna-postgres";

    /** The name of the application's database. */
    public static final String DATABASE = "aeterna";

    /** The Service that leads to the primary, on every node. */
    static final int PRIMARY_PORT = 30433;

    private static final int REPLICAS_PORT = 30434;

    static final ComponentSpec SPEC = ComponentSpec.of(ID, Postgres::new).nodePorts(PRIMARY_PORT, REPLICAS_PORT);

    /** As {@code stack/postgres/secrets.yaml} has it. */
    static final SqlEndpoint.Login APPLICATION = new SqlEndpoint.Login("aeterna", "aeterna-chaos", DATABASE);

    /** What its instances carry. */
    static final Map<String, String> LABELS = Map.of("cnpg.io/cluster", CONTROLLER, "cnpg.io/podRole", "instance");

    static final String ROLE = "cnpg.io/instanceRole";

    /** One row per standby that is connected: what is really sent and confirmed, which labels do not show. */
    private static final String STANDBYS =
            "select application_name || ' ' || state || ' ' || coalesce(sync_state, '-') from pg_stat_replication"
                    + " where not pg_is_in_recovery() and application_name like 'aeterna-postgres-%' order by 1";

    private final Cluster cluster;
    private final String namespace;
    private final Selection pods;
    private final LedPods led;
    private final SqlEndpoint primary;
    private final SqlEndpoint replicas;
    private final CloudNativePg cloudNativePg;
    private final PostgresOperator operator;
    private final SteadyCheck operatorAtRest;
    private final LostInstances lostInstances;
    private final PostgresDiagnosis diagnosis;

    /** Created by the stack. */
    @API(status = INTERNAL)
    public Postgres(StackContext context) {
        this(
                context.cluster(),
                context.namespace(),
                new SqlEndpoint(ID, context.address(PRIMARY_PORT), APPLICATION),
                SqlEndpoint.toStandbys("postgres replicas", context.address(REPLICAS_PORT), APPLICATION),
                context.settings().clock());
    }

    /** The read-only endpoint of the standbys, which may lag. */
    Postgres(Cluster cluster, String namespace, SqlEndpoint primary, SqlEndpoint replicas, Timekeeper time) {
        this.cluster = cluster;
        this.namespace = namespace;
        this.primary = primary;
        this.replicas = replicas;
        pods = new Selection(cluster, namespace, LABELS);
        led = new LedPods(pods, "standby of PostgreSQL", this::leader);
        cloudNativePg = new CloudNativePg(cluster, namespace);
        operator = new PostgresOperator(cluster);
        operatorAtRest = new IdleOperator(cluster, pods, time);
        lostInstances = new LostInstances(cluster, pods, this::well, () -> askPrimary("select pg_current_xact_id()"));
        diagnosis = new PostgresDiagnosis(cloudNativePg, operator, pods, lostInstances, this::asSuperuser);
    }

    @Override
    public String id() {
        return ID;
    }

    /** Empty: the operator creates the pods without a Deployment or StatefulSet. */
    @Override
    public List<String> controllers() {
        return List.of();
    }

    @Override
    public List<Endpoint> endpoints() {
        return List.of(primary, replicas);
    }

    @Override
    public List<String> nodeBound() {
        return List.of(CONTROLLER);
    }

    @Override
    public Map<String, String> metricsLabels() {
        return LABELS;
    }

    @Override
    @API(status = INTERNAL)
    public List<ProbedService> probedFromZones() {
        return List.of(new ProbedService(ID, "cnpg.io/podRole", "instance", 5432));
    }

    @Override
    @API(status = INTERNAL)
    public boolean handsOver(DisruptionBudget budget) {
        return budget.name().equals(CloudNativePg.PRIMARY_BUDGET);
    }

    /** Waiting for as many standbys as there are makes each of them as critical as the primary. */
    @Override
    @API(status = INTERNAL)
    public List<Flaw> flaws() {
        var leader = leader().name();
        var waitedFor = PostgresWaits.waitedFor(synchronousStandbys(leader)).orElse(0);
        var standbys = asSuperuser(leader, STANDBYS)
                .lines()
                .filter(line -> !line.isBlank())
                .count();
        return waitedFor > 0 && waitedFor >= standbys
                ? List.of(new Flaw(
                        Flaw.Kind.WRITES_STOP,
                        ID,
                        "commits wait for " + waitedFor + " of " + standbys
                                + " standbys, so writes stop if any standby fails"))
                : List.of();
    }

    @Override
    @API(status = INTERNAL)
    public void tellWaits(Consumer<Wait> told) {
        diagnosis.tell(ready(), told);
    }

    @Override
    public List<SteadyCheck> steady(Profile profile) {
        return Stream.concat(
                        cloudNativePg.steady(profile).stream(),
                        Stream.of(synchronousAs(profile), standbysStreaming(profile.number("postgres.instances") - 1)))
                .toList();
    }

    /** Taken from the Cluster's status, because a failed primary keeps its label. */
    @Override
    public Map<String, String> roles() {
        var holder = cloudNativePg.holder();
        return pods.recent().stream()
                .collect(Collectors.toMap(
                        PodStatus::name, pod -> holder.equals(Optional.of(pod.name())) ? "primary" : "replica"));
    }

    /** The endpoint of the primary, without the pooler. */
    public Endpoint direct() {
        return primary;
    }

    /** The way in for reads that may lag: to the standbys. */
    public Endpoint replicas() {
        return replicas;
    }

    /**
     * Makes the operator query every instance, by adding and removing an annotation. The operator then keeps its connections for 20 s.
     * It waits 30 s for an unresponsive instance on an open connection, and 2 s on a new one.
     *
     * @see #operatorAtRest
     */
    public void haveOperatorAsk() {
        pods.pods().stream().filter(PodStatus::ready).findFirst().ifPresent(pod -> {
            cluster.apply(annotated(pod, "{aeterna-chaos/looked-at: now}"));
            cluster.apply(annotated(pod, "{}"));
        });
    }

    /** Passes when the operator has no open connection to the instances, as in an idle cluster. */
    public SteadyCheck operatorAtRest() {
        return operatorAtRest;
    }

    /** Not in braces as a whole: Kubernetes' client takes what begins with one for JSON. */
    static String annotated(PodStatus pod, String annotations) {
        return "apiVersion: v1\nkind: Pod\nmetadata: {namespace: " + pod.namespace() + ", name: " + pod.name()
                + ", annotations: " + annotations + "}";
    }

    /** The pod that the operator has made the primary. */
    public Target primary() {
        return led.leader("the PostgreSQL primary", cloudNativePg::floor);
    }

    /** All Ready standbys. */
    public Target standbys() {
        return led.followers("the PostgreSQL standbys", cloudNativePg::standbyFloor);
    }

    /** The primary and all Ready standbys. */
    public Target instances() {
        return pods.every("the PostgreSQL instances", failureMode -> Optional.empty());
    }

    /** A random Ready standby. */
    public Target anyStandby() {
        return led.anyFollower("a PostgreSQL standby", cloudNativePg::standbyFloor);
    }

    /** Found by the operator's word; a label that says otherwise means that the role is just changing hands. */
    private PodStatus leader() {
        var holder = cloudNativePg
                .holder()
                .orElseThrow(() -> new Problem(
                        "PostgreSQL has no primary: the operator is choosing one",
                        "Wait for the failover to finish, or check the status of the Cluster resource."));
        var all = pods.pods();
        var leader = all.stream()
                .filter(pod -> pod.name().equals(holder) && pod.ready() && !pod.terminating())
                .findFirst()
                .orElseThrow(() -> new Problem(
                        "the PostgreSQL primary is already unhealthy: " + holder + " is not Ready",
                        "Wait for the operator to promote a standby."));
        var claimants = all.stream()
                .filter(pod -> "primary".equals(pod.labels().get(ROLE)) && !pod.terminating())
                .map(PodStatus::name)
                .toList();
        if (!claimants.equals(List.of(holder))) {
            throw new Problem(
                    "the PostgreSQL primary is ambiguous: " + holder
                            + " is the operator's choice, but the primary label is on "
                            + (claimants.isEmpty() ? "none" : String.join(" and ", claimants)),
                    "Wait for the failover to finish.");
        }
        return leader;
    }

    /** Passes when {@code pg_stat_replication} on the primary shows this many streaming standbys. */
    public SteadyCheck standbysStreaming(int number) {
        return SteadyCheck.named("postgres: " + number + " standbys are streaming", () -> {
            var leader = leader().name();
            var connected = asSuperuser(leader, STANDBYS)
                    .lines()
                    .filter(line -> !line.isBlank())
                    .toList();
            var streaming = connected.stream()
                    .filter(line -> line.contains(" streaming "))
                    .count();
            return new Look(
                    streaming >= number,
                    streaming + " of " + number + " stream from " + leader
                            + (connected.isEmpty() ? "" : " (" + String.join(", ", connected) + ")"));
        });
    }

    /** The instances that lead or follow; while nobody says who leads, those that are Ready. */
    private Set<String> well() {
        try {
            var leader = leader().name();
            return Stream.concat(
                            Stream.of(leader),
                            asSuperuser(leader, STANDBYS)
                                    .lines()
                                    .filter(line -> line.contains(" streaming "))
                                    .map(line -> line.split(" ", -1)[0]))
                    .collect(Collectors.toSet());
        } catch (Problem leaderless) {
            return ready();
        }
    }

    private Set<String> ready() {
        return pods.pods().stream()
                .filter(PodStatus::ready)
                .map(PodStatus::name)
                .collect(Collectors.toSet());
    }

    /** Commits wait for as many standbys as the profile says: a setting that has not reached PostgreSQL yet proves nothing. */
    SteadyCheck synchronousAs(Profile profile) {
        var wanted = profile.number("postgres.synchronousNodeCount");
        var commit = profile.get("postgres.synchronousCommit");
        return SteadyCheck.named("postgres: replication is synchronous", () -> {
            var leader = leader().name();
            var names = synchronousStandbys(leader);
            var live = asSuperuser(leader, "show synchronous_commit").strip();
            return new Look(
                    PostgresWaits.waitedFor(names).equals(Optional.of(wanted)) && live.equals(commit),
                    (names.isEmpty() ? "commits wait for no standby" : "commits wait for " + names)
                            + ", synchronous_commit is " + live);
        });
    }

    private String synchronousStandbys(String leader) {
        return asSuperuser(leader, "show synchronous_standby_names").strip();
    }

    /** What the primary answers its superuser. */
    String askPrimary(String sql) {
        return asSuperuser(leader().name(), sql).strip();
    }

    /** What a command printed on the primary; it must end within seconds. */
    String onPrimary(String... command) {
        return cluster.exec(namespace, leader().name(), command);
    }

    private String asSuperuser(String pod, String sql) {
        return cluster.exec(namespace, pod, "psql", "-U", "postgres", "-XAtc", sql);
    }

    @Override
    public void deleteEarlierWrites() {
        try {
            primary.deleteAll();
            primary.execute("delete from tenants where slug <> 'default'");
        } catch (SQLException refused) {
            throw new Problem(
                    "cannot delete the rows of earlier runs from PostgreSQL: " + refused.getMessage(),
                    "Remove the testbed with `./chaos down` and run again.",
                    refused);
        }
    }

    @Override
    @API(status = INTERNAL)
    public Optional<String> help() {
        return cloudNativePg
                .holder()
                .filter(diagnosis::isOutOfConnections)
                .flatMap(new AbandonedCommits(cluster, namespace)::end)
                .or(lostInstances::help);
    }

    @Override
    @API(status = INTERNAL)
    public List<Evidence> evidence() {
        return List.of(
                Evidence.named("the CloudNativePG Cluster resource", cloudNativePg::record),
                Evidence.named("the logs of PostgreSQL's operator", operator::keepLogs));
    }

    @Override
    public String toString() {
        return ID;
    }
}
