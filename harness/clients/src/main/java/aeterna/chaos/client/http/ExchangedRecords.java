package aeterna.chaos.client.http;

import aeterna.chaos.client.ApiDescription;
import aeterna.chaos.client.ApiDescription.ApiLimit;
import aeterna.chaos.client.ApiDescription.ApiRequest;
import aeterna.chaos.client.http.ApiScope.CallRole;
import aeterna.chaos.time.Timekeeper;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.stream.Stream;

/** Creates the records that one version of an upgrade leaves to the other, and derives the requests for them. Used once. */
final class ExchangedRecords {
    /** The time for each version's records of further shapes, and again for its spare records. */
    private static final Duration LIMIT = Duration.ofSeconds(10);

    private static final String OF_RELEASE = "that the release created";

    private final ApiDiscovery discovery;
    private final ApiChanges changes;
    private final Timekeeper time;

    /** For each request that changes or deletes a record, one that nothing else touches. */
    private Map<ApiCall, KnownRecords> referenceSpares = Map.of();

    private Map<ApiCall, KnownRecords> releaseSpares = Map.of();

    ExchangedRecords(ApiDiscovery discovery, ApiChanges changes, Timekeeper time) {
        this.discovery = discovery;
        this.changes = changes;
        this.time = time;
    }

    /** Before the upgrade. Returns the reads of the records at the limits that the release changes. */
    List<ApiCall> writeAsReference(ApiCaller caller) throws InterruptedException {
        referenceSpares = spares(caller, () -> true);
        return reads(caller, atChangedLimits(limit -> limit.within().stream()), "created", () -> true);
    }

    /** Before the rollback. Returns the reads of a record of each shape that the release accepts. */
    List<ApiCall> writeAsRelease(ApiCaller caller, ApiDescription document, BooleanSupplier wanted)
            throws InterruptedException {
        releaseSpares = spares(caller, wanted);
        var creations = Stream.of(
                        plainCreations(),
                        atChangedLimits(limit -> Stream.of(limit.beyond())),
                        discovery.choices(document).stream())
                .flatMap(Function.identity());
        return reads(caller, creations, OF_RELEASE, wanted);
    }

    /**
     * After the rollback: the changes and deletions of the release's records. A record's age or state may forbid one, so it must first
     * work for an older record of the reference.
     */
    List<ApiCall> changesOfNewRecords(ApiCaller caller, BooleanSupplier wanted) {
        var calls = new ArrayList<ApiCall>();
        releaseSpares.forEach((call, records) -> {
            if (referenceSpares.containsKey(call) && wanted.getAsBoolean()) {
                var control = caller.callOn(call, referenceSpares.get(call));
                if (control.worked()) {
                    var pinned = call.pinnedTo(records, (call.variant() + " of a record " + OF_RELEASE).strip());
                    pinned.baseline.learn(control);
                    calls.add(pinned);
                }
            }
        });
        return calls;
    }

    private Stream<ApiCall> offered() {
        return discovery.calls().stream().filter(call -> changes.objection(call).isEmpty());
    }

    private Stream<ApiCall> plainCreations() {
        return offered()
                .filter(call -> call.role == CallRole.CREATE && call.variant().isEmpty());
    }

    private Stream<ApiCall> atChangedLimits(Function<ApiLimit, Stream<ApiRequest>> side) {
        return plainCreations()
                .flatMap(creation -> changes.changedLimits(creation.operation).stream()
                        .flatMap(side)
                        .map(request -> new ApiCall(creation.operation, request, CallRole.CREATE)));
    }

    private Map<ApiCall, KnownRecords> spares(ApiCaller caller, BooleanSupplier wanted) throws InterruptedException {
        var goesOn = limited(wanted);
        var spares = new LinkedHashMap<ApiCall, KnownRecords>();
        caller.newRound();
        for (var call : offered().toList()) {
            ApiDiscovery.requireUninterrupted();
            if (call.request.choice().isEmpty() && goesOn.getAsBoolean()) {
                if (call.role == CallRole.LIST || call.role == CallRole.CREATE) {
                    var _ = caller.call(call);
                } else if (!call.operation.safe() && call.answersWithRecord()) {
                    spares.put(call, caller.withSpareRecord(call));
                }
            }
        }
        return spares;
    }

    private List<ApiCall> reads(ApiCaller caller, Stream<ApiCall> creations, String origin, BooleanSupplier wanted)
            throws InterruptedException {
        var goesOn = limited(wanted);
        var variants = new RecordVariants(caller, discovery.kept(), offered().toList());
        var reads = new ArrayList<ApiCall>();
        for (var creation : creations.toList()) {
            if (changes.objection(creation).isEmpty() && goesOn.getAsBoolean()) {
                reads.addAll(variants.readsOf(creation, origin));
            }
        }
        return reads;
    }

    private BooleanSupplier limited(BooleanSupplier wanted) {
        var began = time.nanos();
        return () -> wanted.getAsBoolean() && time.since(began).compareTo(LIMIT) < 0;
    }
}
