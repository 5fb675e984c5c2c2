package aeterna.chaos.aeterna;

import static org.apiguardian.api.API.Status.INTERNAL;
import static org.apiguardian.api.API.Status.STABLE;

import aeterna.chaos.aeterna.observe.HasIssues;
import aeterna.chaos.aeterna.observe.HasMetrics;
import aeterna.chaos.aeterna.observe.ReachedFromZones;
import aeterna.chaos.aeterna.observe.ZoneView.ProbedService;
import aeterna.chaos.client.Endpoint;
import aeterna.chaos.client.SqlEndpoint;
import aeterna.chaos.cluster.Cluster;
import aeterna.chaos.cluster.state.DisruptionBudget;
import aeterna.chaos.cluster.state.PodStatus;
import aeterna.chaos.model.Evidence;
import aeterna.chaos.model.Issue;
import aeterna.chaos.model.Problem;
import aeterna.chaos.model.SteadyCheck;
import aeterna.chaos.model.Target;
import aeterna.chaos.model.Wait;
import aeterna.chaos.stack.Component;
import aeterna.chaos.stack.ComponentSpec;
import aeterna.chaos.stack.HasEvidence;
import aeterna.chaos.stack.HasPlacement;
import aeterna.chaos.stack.HasSteadyChecks;
import aeterna.chaos.stack.HasWaits;
import aeterna.chaos.stack.KeepsWrites;
import aeterna.chaos.stack.MovesLeader;
import aeterna.chaos.stack.NeedsRepair;
import aeterna.chaos.stack.Profile;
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
public final class Postgres
        implements Component,
                MovesLeader,
                HasPlacement,
                HasSteadyChecks,
                KeepsWrites,
                NeedsRepair,
                HasIssues,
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

    /** The node port of the primary's Service. */
    static final int PRIMARY_PORT = 30433;

    private static final int REPLICAS_PORT = 30434;

    /** Reachability is tested on this port, because PostgreSQL starts a process for each connection to its own. */
    private static final int METRICS_PORT = 9187;

    static final ComponentSpec SPEC = ComponentSpec.of(ID, Postgres::new).nodePorts(PRIMARY_PORT, REPLICAS_PORT);

    /** Must match {@code stack/postgres/secrets.yaml}. */
    static final SqlEndpoint.Login APPLICATION = new SqlEndpoint.Login("aeterna", "aeterna-chaos", DATABASE);

    /** The labels of the instance pods. */
    static final Map<String, String> LABELS = Map.of("cnpg.io/cluster", CONTROLLER, "cnpg.io/podRole", "instance");

    static final String ROLE = "cnpg.io/instanceRole";

    private final Cluster cluster;
    private final String namespace;
    private final Timekeeper time;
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

    Postgres(Cluster cluster, String namespace, SqlEndpoint primary, SqlEndpoint replicas, Timekeeper time) {
        this.cluster = cluster;
        this.namespace = namespace;
        this.primary = primary;
        this.replicas = replicas;
        this.time = time;
        pods = new Selection(cluster, namespace, LABELS);
        led = new LedPods(pods, "standby of PostgreSQL", this::leader);
        cloudNativePg = new CloudNativePg(cluster, namespace);
        operator = new PostgresOperator(cluster);
        operatorAtRest = new IdleOperator(cluster, pods, time);
        lostInstances =
                new LostInstances(cluster, pods, this::healthy, () -> askPrimary("select pg_current_xact_id()"));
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
        return List.of(new ProbedService(ID, "cnpg.io/podRole", "instance", METRICS_PORT));
    }

    @Override
    @API(status = INTERNAL)
    public boolean handsOver(DisruptionBudget budget) {
        return budget.name().equals(CloudNativePg.PRIMARY_BUDGET);
    }

    /** Reports a configuration in which commits wait for every standby. */
    @Override
    @API(status = INTERNAL)
    public List<Issue> flaws() {
        return replication().flaws();
    }

    @Override
    @API(status = INTERNAL)
    public void reportWaits(Consumer<Wait> listener) {
        diagnosis.reportWaits(ready(), listener);
    }

    @Override
    public List<SteadyCheck> steady(Profile profile) {
        return Stream.concat(
                        cloudNativePg.steady(profile).stream(),
                        Stream.of(
                                replication().synchronousAs(profile),
                                standbysStreaming(profile.number("postgres.instances") - 1)))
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

    @Override
    @API(status = INTERNAL)
    public void switchOverTo(String pod) {
        cloudNativePg.switchOverTo(pod, time.wallTime());
    }

    /** The endpoint of the primary, without the pooler. */
    public Endpoint direct() {
        return primary;
    }

    /** The read-only endpoint of the standbys, which may lag. */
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

    /** Uses block style, because the Kubernetes client parses text that starts with a brace as JSON. */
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

    /** The primary according to the Cluster's status. A label that disagrees means that a failover is in progress. */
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
        return replication().standbysStreaming(number);
    }

    /** The primary and its streaming standbys; without a primary, the Ready instances. */
    private Set<String> healthy() {
        try {
            return replication().members();
        } catch (Problem leaderless) {
            return ready();
        }
    }

    PostgresReplication replication() {
        return new PostgresReplication(() -> leader().name(), this::asSuperuser);
    }

    private Set<String> ready() {
        return pods.pods().stream()
                .filter(PodStatus::ready)
                .map(PodStatus::name)
                .collect(Collectors.toSet());
    }

    /** Runs a query on the primary as the superuser. */
    String askPrimary(String sql) {
        return asSuperuser(leader().name(), sql).strip();
    }

    private String asSuperuser(String pod, String sql) {
        return cluster.exec(namespace, pod, "psql", "-U", "postgres", "-XAtc", sql);
    }

    @Override
    public void deleteEarlierWrites() {
        try {
            primary.deleteAll();
            // The table does not exist until the API has been installed.
            primary.execute("do $$ begin delete from tenants where slug <> 'default';"
                    + " exception when undefined_table then null; end $$");
        } catch (SQLException refused) {
            throw new Problem(
                    "cannot delete the rows of earlier runs from PostgreSQL: " + refused.getMessage(),
                    "Remove the testbed with `./chaos down` and run again.",
                    refused);
        }
    }

    /** Does what the API's {@code deactivate} does, in one statement. The API still finds an inactive tenant by its slug. */
    void deactivateTenants() {
        try {
            primary.execute("update tenants set status = 'inactive', deactivated_at = now()"
                    + " where status = 'active' and slug <> 'default'");
        } catch (SQLException refused) {
            throw new Problem(
                    "cannot deactivate the tenants of earlier experiments: " + refused.getMessage(),
                    "Check PostgreSQL with `./chaos status`.",
                    refused);
        }
    }

    @Override
    @API(status = INTERNAL)
    public Optional<String> repair() {
        return cloudNativePg
                .holder()
                .filter(diagnosis::isOutOfConnections)
                .flatMap(new AbandonedCommits(cluster, namespace)::end)
                .or(lostInstances::repair);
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
