package aeterna.chaos.draft;

import aeterna.chaos.client.ClientDraft;
import aeterna.chaos.client.ClientProtocol.Feature;
import aeterna.chaos.extension.Arguments;
import aeterna.chaos.manifest.DataStore;
import aeterna.chaos.yaml.Yaml;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * A proposed client, and what it would show.
 *
 * @param owners the workloads or custom resources whose pods answer it
 * @param service the Service of those pods; empty if an operator creates it
 * @param entrance present if it does not connect to that Service itself
 * @param api the document whose operations it calls
 */
record DraftedClient(
        ClientDraft draft,
        List<Yaml> owners,
        Optional<DraftService> service,
        Optional<Entrance> entrance,
        Optional<DraftApi> api) {
    private static final Pattern EVICTS = Pattern.compile("(?i)maxmemory.policy\\W+allkeys-|cache_mode(?!\\W+false)");

    /** An empty argument leaves nothing between the option and the next one. */
    private static final Pattern NO_SNAPSHOTS = Pattern.compile("(?m)(^\\h*|--)save\\h+(\"\"|''|--|$)");

    private static final Pattern LOGS_WRITES = Pattern.compile("(?i)(appendonly|AOF_ENABLED)\\W+yes");

    /** An Ingress or an HTTPRoute, and the port of its controller. */
    record Entrance(Yaml route, DraftPort port) {}

    DraftedClient(ClientDraft draft, List<Yaml> owners, Optional<DraftService> service, Optional<Entrance> entrance) {
        this(draft, owners, service, entrance, Optional.empty());
    }

    DraftedClient(ClientDraft draft, List<Yaml> resources) {
        this(draft, resources, Optional.empty(), Optional.empty());
    }

    DraftedClient(ClientDraft draft, DraftService service, Optional<Entrance> entrance) {
        this(draft, service.workloads(), Optional.of(service), entrance);
    }

    DraftedClient blockedBy(String reason) {
        return new DraftedClient(draft.blockedBy(reason), owners, service, entrance, api);
    }

    DraftedClient calling(DraftApi document) {
        return new DraftedClient(document.addedTo(draft), owners, service, entrance, Optional.of(document));
    }

    boolean blocked() {
        return draft.obstacle().isPresent();
    }

    /** The name of the Service whose pods answer it. */
    String name() {
        return service.map(DraftService::name).orElse(draft.service());
    }

    boolean has(Feature feature) {
        return draft.protocol().features().contains(feature);
    }

    /** Its keys, as the stack file has them. */
    Yaml settings() {
        return Yaml.parse(
                "the generated client",
                draft.settings().stream()
                        .map(setting -> setting.key() + ": " + setting.value())
                        .collect(Collectors.joining("\n")));
    }

    /** Whether it can be listed under {@code noDataLoss} as it is. */
    boolean writes() {
        return api.map(DraftApi::hasRecords).orElse(true)
                && draft.protocol()
                        .writes(Arguments.among(settings(), draft.protocol().keys()));
    }

    /** Whether it is listed under {@code noDataLoss}. */
    boolean checksData() {
        return writes() && !reachesCache();
    }

    /** Whether its store's settings show that it may lose writes: it evicts any key, or it saves nothing. */
    boolean reachesCache() {
        if (has(Feature.DURABLE) || api.isPresent() || !writes()) {
            return false;
        }
        var settings = service.map(one -> one.environment().settings())
                .orElseGet(() -> owners.stream().map(Yaml::scalarText).collect(Collectors.joining("\n")));
        return EVICTS.matcher(settings).find()
                || (NO_SNAPSHOTS.matcher(settings).find()
                        && !LOGS_WRITES.matcher(settings).find());
    }

    /** A database whose login is unknown gets a TCP client. */
    boolean reachesDatabase() {
        return has(Feature.RAW)
                ? draft.match() == ClientDraft.PortMatch.STORE_NAME
                : writes() && api.isEmpty() && !has(Feature.QUEUE);
    }

    /** Whether it speaks HTTP, or an unknown protocol to pods that run no known store. */
    boolean mayBeApplication() {
        return has(Feature.HEADERS)
                || (draft.match() == ClientDraft.PortMatch.UNKNOWN
                        && owners.stream().allMatch(owner -> DataStore.in(owner).isEmpty()));
    }

    boolean isRouted() {
        return service.filter(one -> one.manifests().isRouted(one.name())).isPresent();
    }

    boolean isExposed() {
        return service.filter(DraftService::exposed).isPresent();
    }

    /** Whether its requests fail while any one pod is down. */
    boolean reachesUnreadyPods() {
        return entrance.isEmpty()
                && !has(Feature.NAMES_INSTANCE)
                && service.filter(one -> one.publishesUnready()
                                && one.replicas() > 1
                                && one.leaderLabel().isEmpty()
                                && !one.selectsOnePod())
                        .isPresent();
    }

    /** Whether only a label decides which pod gets its requests. */
    boolean reachesUnreadyLeader() {
        return entrance.isEmpty()
                && service.filter(one -> one.publishesUnready()
                                && one.replicas() > 1
                                && one.leaderLabel().isPresent())
                        .isPresent();
    }

    /** Whether it only reads the metrics of its pods. */
    boolean pollsMetrics() {
        return draft.protocol().name().matches("https?")
                && draft.settings().get(0).value().endsWith("/metrics\"");
    }

    /** Whether it connects to a Service that only other pods use, and only the port's name or number suggests HTTP. */
    boolean guessesInternalPort() {
        return draft.match() == ClientDraft.PortMatch.WEB_NAME
                && service.filter(one -> !one.exposed() && one.hasHttpProbe()).isPresent();
    }

    /** All that it does if it does not write. Follows "only" in a sentence. */
    String activity() {
        if (api.isPresent()) {
            return "calls operations that read no record back";
        }
        if (has(Feature.RAW)) {
            return "checks that a port responds";
        }
        return switch (draft.match()) {
            case WEB_PROBE, HEALTH_SERVICE -> "polls a health path";
            default -> "repeats one read";
        };
    }
}
