package aeterna.chaos.client.http;

import aeterna.chaos.client.ApiCalls;
import aeterna.chaos.client.ApiDescription;
import aeterna.chaos.client.ApiSource;
import aeterna.chaos.client.ExpectedAnswer;
import aeterna.chaos.model.Op;
import aeterna.chaos.model.OperationResult;
import aeterna.chaos.model.OperationResult.CallPass;
import aeterna.chaos.model.OperationSample;
import aeterna.chaos.model.Problem;
import aeterna.chaos.time.Timekeeper;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import org.apache.commons.lang3.compare.ComparableUtils;

/** Calls the operations of a document with the headers and the session of an HTTP client. */
final class HttpApiCalls implements ApiCalls {
    /** Longer than before the fault, so that a busy host fails no operation. It is also the time for a document. */
    private static final Duration PATIENCE = Duration.ofSeconds(10);

    /** For writes, which may be slow under the load. A request that blocks for the shortest allowed outage still fails. */
    private static final Duration SAMPLE_PATIENCE = Duration.ofSeconds(5);

    private final HttpPlanEndpoint client;
    private final List<String> ignored;
    private final RecordPlanner records;

    /** They stay known, because a later experiment has old records to lose. */
    private final Map<String, String> harmful = new ConcurrentHashMap<>();

    /** Derives the writes of a client that is listed under {@code noDataLoss}. */
    interface RecordPlanner {
        /** For a client that has its own. */
        RecordPlanner NONE = (discovery, changes, presenceOnly, time) -> {};

        void plan(ApiDiscovery discovery, ApiChanges changes, boolean presenceOnly, Timekeeper time)
                throws InterruptedException;
    }

    /** @param ignored the fields whose values the stack file exempts */
    HttpApiCalls(HttpPlanEndpoint client, List<String> ignored, RecordPlanner records) {
        this.ignored = ignored;
        this.client = client;
        this.records = records;
    }

    @Override
    public WorkingCalls learn(ApiSource source, Optional<ApiSource> release, boolean checksData, Timekeeper time)
            throws InterruptedException {
        var api = source.load(this::get);
        source.requireSkipsMatch(api);
        var discovery = discover(api, new ApiScope(api, source), time);
        // A session can outlive its credentials, and the failing logins would be charged to the fault.
        client.user().renewSession().ifPresent(error -> {
            throw new Problem(
                    "the client '" + client + "' cannot log in after it has called its operations: " + error,
                    "List those that change its user under 'openapi.skip'.");
        });
        var changes = new ApiChanges(api, ignored);
        release.ifPresent(later -> compare(later, changes));
        var calls = new ArrayList<>(discovery.calls());
        var exchanged = new ExchangedRecords(discovery, changes, time);
        if (release.isPresent()) {
            try (var caller = discovery.caller(client.timeout())) {
                calls.addAll(exchanged.writeAsReference(caller));
            }
        }
        if (checksData) {
            records.plan(
                    discovery,
                    changes,
                    release.filter(later -> later.document().isEmpty()).isPresent(),
                    time);
        }
        return new WorkingCalls() {
            private boolean writesAsRelease = release.isPresent();
            private Set<ApiCall> sampledReads = Set.of();

            @Override
            public List<OperationResult> before() {
                return discovery.results();
            }

            @Override
            public List<OperationResult> again(CallPass pass, BooleanSupplier wanted) throws InterruptedException {
                var document = compare(release.orElse(source), changes);
                try (var caller = discovery.caller(ComparableUtils.max(PATIENCE, client.timeout()))) {
                    if (pass == CallPass.AT_END) {
                        calls.addAll(exchanged.changesOfNewRecords(caller, wanted));
                    }
                    var results = new ApiPass(calls, Set.of(), changes, client.user(), time).run(caller, wanted);
                    if (writesAsRelease) {
                        writesAsRelease = false;
                        calls.addAll(exchanged.writeAsRelease(caller, document.orElse(api), wanted));
                    }
                    return results;
                }
            }

            @Override
            public Optional<OperationResult> failing(OperationSample sample, BooleanSupplier wanted)
                    throws InterruptedException {
                return switch (sample) {
                    case READS -> failingRead(wanted);
                    case REST -> failingOther(wanted);
                };
            }

            private Optional<OperationResult> failingOther(BooleanSupplier wanted) throws InterruptedException {
                try (var caller = discovery.caller(ComparableUtils.max(SAMPLE_PATIENCE, client.timeout()))) {
                    return new ApiPass(calls, sampledReads, changes, client.user(), time)
                            .lastingFailure(caller, wanted);
                }
            }

            private Optional<OperationResult> failingRead(BooleanSupplier wanted) throws InterruptedException {
                var _ = compare(release.orElse(source), changes);
                var reads = calls.stream().filter(call -> call.operation.safe()).toList();
                var pass = new ApiPass(reads, Set.of(), changes, client.user(), time);
                try (var caller = discovery.caller(client.timeout())) {
                    var failure = pass.firstFailure(caller, wanted);
                    sampledReads = pass.decided();
                    return failure;
                }
            }

            @Override
            public List<String> dropped() {
                return changes.dropped();
            }
        };
    }

    private ApiDiscovery discover(ApiDescription api, ApiScope scope, Timekeeper time) throws InterruptedException {
        while (true) {
            var discovery = new ApiDiscovery(client, api, scope, harmful, time);
            if (discovery.run()) {
                return discovery;
            }
        }
    }

    private Optional<ApiDescription> compare(ApiSource later, ApiChanges changes) {
        try {
            var document = later.load(this::get);
            changes.add(document, later);
            return Optional.of(document);
        } catch (Problem unavailable) {
            // A version that serves no valid document has withdrawn no promise.
            return Optional.empty();
        }
    }

    private String get(String path) {
        try (var http = client.connection(Op.Connection.NEW)) {
            var step = HttpStep.of("GET", path, Optional.empty(), ExpectedAnswer.SUCCESS);
            var sent = client.user().sendAside(http, step, "", Map.of(), PATIENCE);
            if (sent.reply().outcome() != Op.Outcome.OK) {
                throw new Problem(
                        "the client '" + client + "' cannot get its OpenAPI document: " + step + ": "
                                + sent.reply().error(),
                        "Check " + client.plan().named("openapi") + ".");
            }
            return sent.lastAnswer().body();
        }
    }
}
