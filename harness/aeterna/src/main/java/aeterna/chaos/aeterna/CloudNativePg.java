package aeterna.chaos.aeterna;

import aeterna.chaos.cluster.Cluster;
import aeterna.chaos.cluster.ObjectId;
import aeterna.chaos.model.FailureMode;
import aeterna.chaos.model.Floor;
import aeterna.chaos.model.Problem;
import aeterna.chaos.model.SteadyCheck;
import aeterna.chaos.model.Wait;
import aeterna.chaos.stack.LiveFloors;
import aeterna.chaos.stack.Profile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** CloudNativePG: its operator chooses the primary, and the status of its Cluster names it. */
record CloudNativePg(Cluster cluster, String namespace) {
    private static final JsonMapper JSON = JsonMapper.shared();
    static final String API = "postgresql.cnpg.io/v1";
    private static final String NAME = "aeterna-postgres";
    private static final DateTimeFormatter TIMESTAMP =
            DateTimeFormatter.ofPattern("yyyy-MM-dd'T'HH:mm:ss.SSSSSSX").withZone(ZoneOffset.UTC);
    static final String HEALTHY = "Cluster in healthy state";

    /** Times a WAL archive lookup, in nanoseconds. It has no side effect, because the first timeline has no history file. */
    private static final String ASK_ARCHIVE = "began=$(date +%s%N); "
            + "/controller/manager wal-restore --rewind 00000001.history pg_wal/RECOVERYASKED >/dev/null 2>&1; "
            + "echo $(($(date +%s%N) - began))";

    /** This PDB allows no eviction but does not block a drain: the operator switches over as soon as the node is cordoned. */
    static final String PRIMARY_BUDGET = NAME + "-primary";

    /** The current primary; empty during a failover. */
    Optional<String> holder() {
        return status().flatMap(CloudNativePg::primary);
    }

    /** During a failover, {@code targetPrimary} differs from {@code currentPrimary} or is {@code pending}. */
    static Optional<String> primary(JsonNode status) {
        var current = status.path("currentPrimary").asString("");
        return current.isEmpty() || !current.equals(status.path("targetPrimary").asString(""))
                ? Optional.empty()
                : Optional.of(current);
    }

    /** Does what {@code kubectl cnpg promote} does. */
    void switchOverTo(String pod, Instant now) {
        cluster.objects()
                .patchStatus(
                        new ObjectId(API, "Cluster", namespace, NAME),
                        JSON.createObjectNode()
                                .put("targetPrimary", pod)
                                .put("targetPrimaryTimestamp", TIMESTAMP.format(now))
                                .put("phase", "Switchover in progress"));
    }

    private Optional<JsonNode> status() {
        return object(API, "Cluster", NAME).map(found -> found.path("status"));
    }

    /** A custom resource of the operator or its plugins. */
    Optional<JsonNode> object(String apiVersion, String kind, String name) {
        return cluster.object(apiVersion, kind, namespace, name).map(text -> {
            try {
                return JSON.readTree(text);
            } catch (JacksonException malformed) {
                throw new Problem(
                        "the " + kind + " " + name + " is not valid JSON", "Check the API server.", malformed);
            }
        });
    }

    /**
     * What blocks a failover. The primary's Lease has the Cluster's name.
     *
     * @param ready the names of the instances that are Ready
     */
    List<Wait> waits(Set<String> ready, boolean operatorReady) {
        var lease = object("coordination.k8s.io/v1", "Lease", NAME).orElseGet(JSON::missingNode);
        return status().map(status -> new FailoverWaits(status, lease.path("spec"), ready, operatorReady).all())
                .orElse(List.of());
    }

    /** The minimum recovery time after the primary fails. */
    Optional<Floor> floor(FailureMode failureMode) {
        return new LiveFloors(cluster, namespace, archiveQueryTime()).ofLeader(API, "Cluster", NAME, failureMode);
    }

    /** How long the archive takes to answer, at the faster of two tries; a failover waits for that several times. */
    private Optional<Duration> archiveQueryTime() {
        return holder().stream()
                .flatMap(pod -> Stream.of(pod, pod))
                .map(pod ->
                        cluster.exec(namespace, pod, "sh", "-c", ASK_ARCHIVE).strip())
                .filter(answer -> answer.matches("\\d+"))
                .map(answer -> Duration.ofNanos(Long.parseLong(answer)))
                .min(Comparator.naturalOrder());
    }

    /** The minimum recovery time after a standby fails. */
    Optional<Floor> standbyFloor(FailureMode failureMode) {
        return new LiveFloors(cluster, namespace).ofFollower(API, "Cluster", NAME, failureMode);
    }

    /** The checks of the Cluster's status. */
    List<SteadyCheck> steady(Profile profile) {
        var wanted = profile.number("postgres.instances");
        return List.of(SteadyCheck.named(
                "postgres: the operator reports all instances ready",
                () -> status().map(status -> look(status, wanted))
                        .orElseGet(() -> new SteadyCheck.Look(false, "there is no Cluster " + NAME))));
    }

    static SteadyCheck.Look look(JsonNode status, int wanted) {
        var ready = status.path("readyInstances").asInt(0);
        var phase = status.path("phase").asString("not checked yet");
        return new SteadyCheck.Look(
                ready == wanted && primary(status).isPresent() && phase.equals(HEALTHY),
                ready + " of " + wanted + " instances are ready, primary "
                        + primary(status).orElse("being chosen") + ": " + phase
                        + (status.path("phaseReason").asString("").isEmpty()
                                ? ""
                                : " (" + status.path("phaseReason").asString("") + ")"));
    }

    /** Saves the Cluster object as evidence. */
    void record(Path folder) throws Exception {
        Files.writeString(
                folder.resolve("cloudnative-pg.json"),
                cluster.object(API, "Cluster", namespace, NAME).orElse("there is no Cluster " + NAME));
    }
}
