package aeterna.chaos.client.http;

import aeterna.chaos.client.ApiDescription.ApiOperation;
import aeterna.chaos.client.http.ApiCaller.SentCall;
import aeterna.chaos.model.Problem;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Notices when the trial of an operation ends the client's session, or changes a record that it did not name. Used once. */
final class HarmGuard {
    /** The records that are read after an operation of unknown reach. */
    private static final int MOST_SENTINELS = 20;

    private final HttpPlanEndpoint client;
    private final Map<String, String> harmful;

    /** Reads of kept records, with their answers. That of a record that changes by itself is empty. */
    private final Map<ApiCall, Optional<String>> sentinels = new LinkedHashMap<>();

    /** The operations of unknown reach since the sentinels were last read. All of them get the blame for a change. */
    private final List<ApiOperation> suspects = new ArrayList<>();

    private Optional<ApiCall> sessionProbe = Optional.empty();
    private boolean harmed;

    /** @param harmful the reasons by operation, from earlier experiments. It adds those that it finds */
    HarmGuard(HttpPlanEndpoint client, Map<String, String> harmful) {
        this.client = client;
        this.harmful = harmful;
    }

    boolean sawHarm() {
        return harmed;
    }

    Optional<String> objection(ApiOperation operation) {
        return Optional.ofNullable(harmful.get(operation.identity()));
    }

    void watch(ApiCaller caller, Stream<ApiCall> reads) {
        reads.limit(MOST_SENTINELS).forEach(read -> {
            var first = caller.callOnKept(read).answer().body();
            var second = caller.callOnKept(read);
            if (second.worked()) {
                sentinels.put(read, Optional.of(first).filter(second.answer().body()::equals));
            }
        });
    }

    /** Reading the sentinels takes most of a search. So queries share one check, and so do the refused requests of one operation. */
    void before(ApiCaller caller, ApiCall call) {
        if (!suspects.stream()
                .allMatch(suspect -> suspect.equals(call.operation)
                        || (ApiScope.isQuery(suspect) && ApiScope.isQuery(call.operation)))) {
            checkRecords(caller);
        }
    }

    /** A request that failed may have had its effect too. */
    void after(ApiCaller caller, ApiCall call, SentCall sent) {
        if (call.operation.safe()) {
            if (sessionProbe.isEmpty() && sent.worked() && caller.needsLogin(call)) {
                sessionProbe = Optional.of(call);
            }
        } else if (sessionProbe
                .filter(probe -> caller.callOnKept(probe).loggedOut())
                .isPresent()) {
            leaveOut(call.operation, "ends the client's session");
            if (client.plan().login().isEmpty()) {
                throw new Problem(
                        call.operation + " ended the session of the client '" + client + "', which has no 'login'",
                        "List it under 'openapi.skip'.");
            }
            client.user().logOut();
        } else if (call.subject().isEmpty()) {
            suspects.add(call.operation);
            if (!ApiScope.isQuery(call.operation) && sent.answer().status() / 100 != 4) {
                checkRecords(caller);
            }
        }
    }

    /** After harm, a sentinel would blame the wrong operation. */
    void checkRecords(ApiCaller caller) {
        if (!harmed
                && !suspects.isEmpty()
                && sentinels.entrySet().stream().anyMatch(one -> changed(caller, one.getKey(), one.getValue()))) {
            suspects.forEach(suspect -> leaveOut(suspect, "changes records of others"));
        }
        suspects.clear();
    }

    private void leaveOut(ApiOperation operation, String reason) {
        harmful.put(operation.identity(), reason);
        harmed = true;
    }

    private static boolean changed(ApiCaller caller, ApiCall read, Optional<String> before) {
        var now = caller.callOnKept(read);
        return now.worked()
                ? before.filter(body -> !body.equals(now.answer().body())).isPresent()
                : HttpOnce.notFound(now.answer().status());
    }
}
