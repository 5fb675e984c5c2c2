package aeterna.chaos.client.http;

import aeterna.chaos.client.ApiDescription.RecordReference;
import aeterna.chaos.client.CustomEndpoint;
import aeterna.chaos.client.FreshValue;
import aeterna.chaos.client.Placeholder;
import aeterna.chaos.client.http.ApiScope.CallRole;
import aeterna.chaos.model.Op;
import aeterna.chaos.model.OperationResult;
import aeterna.chaos.model.OperationResult.CallOutcome;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.json.JsonMapper;

/**
 * Sends generated requests, each with new values, and gives them the ids that they need. A request that changes data gets only records
 * of the current round, which no ledger has. Not thread-safe.
 */
final class ApiCaller implements AutoCloseable {
    private static final Pattern LIMIT = Pattern.compile(
            "(?i)rate.?limit|too many|quota|maximum number|throttl|limit (is |was )?(reached|exceeded)");
    private static final Pattern TAKEN = Pattern.compile("(?i)duplicate (key|entry)|unique constraint");

    private final HttpPlanEndpoint client;
    private final ApiScope scope;
    private final HttpOnce http;
    private final Duration timeout;
    private final KnownRecords kept;
    private final List<ApiCall> creations;
    private KnownRecords round;

    /**
     * The answer to one request.
     *
     * @param answer {@link HttpAnswer#NONE} if it was not sent, or got none
     * @param beforeChange how the record looked before a successful change of it; otherwise {@link HttpAnswer#NONE}
     */
    record SentCall(OperationResult result, HttpAnswer answer, HttpAnswer beforeChange, boolean loggedOut) {
        SentCall(OperationResult result, HttpAnswer answer, boolean loggedOut) {
            this(result, answer, HttpAnswer.NONE, loggedOut);
        }

        private SentCall as(CallOutcome outcome) {
            return new SentCall(
                    new OperationResult(result.operation(), result.variant(), outcome, result.text()),
                    answer,
                    loggedOut);
        }

        boolean worked() {
            return result.outcome() == CallOutcome.WORKED;
        }
    }

    /**
     * Until the first {@link #newRound}, what it creates enters the kept records.
     *
     * @param kept records from before the fault, which are only read
     * @param creations the requests that are known to create a record
     */
    ApiCaller(HttpPlanEndpoint client, ApiScope scope, KnownRecords kept, List<ApiCall> creations, Duration timeout) {
        this.client = client;
        this.scope = scope;
        this.kept = kept;
        this.creations = creations;
        this.timeout = timeout;
        round = kept;
        // With new connections, the tries of one request reach several pods, and none meets a connection that the fault
        // broke.
        http = client.connection(Op.Connection.NEW);
    }

    /** A key that no other request has. */
    static String newKey() {
        return CustomEndpoint.KEY_PREFIX + UUID.randomUUID().toString().substring(10);
    }

    void newRound() {
        round = new KnownRecords();
    }

    SentCall call(ApiCall call) {
        if (call.pinned.isPresent()) {
            var sent = callOn(call, call.pinned.get());
            // The record may have expired, and no other one can take its place.
            return call.operation.safe() && sent.answer().status() / 100 == 4
                    ? sent.as(CallOutcome.NOT_EXERCISED)
                    // A change is pinned only if it has just worked for an older record, so no earlier request explains
                    // a refusal.
                    : sent.result().outcome() == CallOutcome.REFUSED ? sent.as(CallOutcome.FAILED) : sent;
        }
        if (call.role == CallRole.DELETE) {
            return callOn(call, withSpareRecord(call));
        }
        if (!call.operation.safe() || call.request.references().isEmpty()) {
            return callOn(call, round);
        }
        // An old record shows more, but it may have expired, or be in another state.
        var old = callOn(call, kept);
        return old.worked() || old.answer().status() >= 500 ? old : callOn(call, round);
    }

    /** Reads a kept record. */
    SentCall callOnKept(ApiCall call) {
        return callOn(call, kept);
    }

    /** The round's records, with a new one for that request. Later requests need the round's own, which others may refer to. */
    KnownRecords withSpareRecord(ApiCall call) {
        var collection = call.subject().orElseThrow().getValue().collection();
        var records = round.without(collection);
        creations.stream()
                .filter(creation -> creation.operation.collection().equals(collection))
                .findFirst()
                .ifPresent(creation -> callOn(creation, records));
        return records;
    }

    /** The ids of the kept records that a request needs, as far as they are known. */
    Map<String, String> keptIds(ApiCall call) {
        return ids(call, kept);
    }

    private Map<String, String> ids(ApiCall call, KnownRecords records) {
        var ids = new HashMap<String, String>();
        call.request
                .references()
                .forEach((name, reference) -> id(call, reference, records).ifPresent(id -> ids.put(name, id)));
        return ids;
    }

    private Optional<String> id(ApiCall call, RecordReference reference, KnownRecords records) {
        var safe = call.operation.safe();
        // A POST may return the record that exists already, such as the user's cart. Below a new parent, ids may start
        // again.
        var own = records.createdId(reference)
                .filter(id -> safe
                        || call.role == CallRole.CREATE
                        || call.hasParentInPath(reference)
                        || !kept.createdId(reference).equals(Optional.of(id)));
        if (own.isPresent() || !(safe || (!reference.inPath() && scope.isCatalogue(reference.collection())))) {
            return own;
        }
        // Another record than the one from before the fault could be in any state.
        return kept.createdId(reference).isPresent()
                ? Optional.empty()
                : records.listedId(reference)
                        .or(() -> Optional.of(reference.example()).filter(example -> !example.isEmpty()));
    }

    /** What it creates enters those records. */
    SentCall callOn(ApiCall call, KnownRecords records) {
        var values = ids(call, records);
        var missing = new ArrayList<>(call.request.references().keySet());
        missing.removeAll(values.keySet());
        if (!missing.isEmpty()) {
            var collection = call.request.references().get(missing.get(0)).collection();
            return new SentCall(
                    call.result(CallOutcome.NOT_EXERCISED, "needs a record of " + collection), HttpAnswer.NONE, false);
        }
        var key = newKey();
        values.putAll(FreshValue.all(key));
        var sent = client.user().sendAside(http, step(call), key, values, timeout);
        var answer = sent.lastAnswer();
        if (sent.reply().outcome() != Op.Outcome.OK) {
            return new SentCall(call.result(failure(answer), sent.reply().error()), answer, sent.loggedOut());
        }
        if (call.role == CallRole.CREATE) {
            records.created(call.operation.collection(), answer, sentFields(call, key, values));
        } else if (call.role == CallRole.LIST && !call.request.optionalFields()) {
            records.listed(call.operation.route(), answer);
        }
        var before = call.role == CallRole.CHANGE && call.answersWithRecord()
                ? records.changed(call.subject().orElseThrow().getValue().collection(), answer)
                : HttpAnswer.NONE;
        return new SentCall(call.result(CallOutcome.WORKED, ""), answer, before, false);
    }

    private static KnownRecords.SentFields sentFields(ApiCall call, String key, Map<String, String> values) {
        var names = new HashSet<>(call.request.form().keySet());
        UnaryOperator<String> filled = template -> Placeholder.fill(template, key, values, (_, value) -> value);
        var fields = new HashMap<String, KnownRecords.SentValue>();
        try {
            var body = JsonMapper.shared()
                    .readTree(filled.apply(call.request.body().orElse("{}")));
            names.addAll(body.propertyNames());
            Stream.concat(
                            Stream.of(Placeholder.LETTERS.toString()),
                            Stream.of(FreshValue.values()).map(FreshValue::template))
                    .map(template -> new KnownRecords.SentValue(filled.apply(template), template))
                    .forEach(fresh -> body.forEachEntry((name, value) -> {
                        if (value.isValueNode() && value.asString().equals(fresh.text())) {
                            fields.put(name, fresh);
                        }
                    }));
        } catch (JacksonException _) {
            // An id with a quote in it leaves only the answer to name the record.
        }
        var letters = Placeholder.LETTERS.toString();
        var newName = call.operation.newName();
        newName.ifPresent(name -> fields.put(name, new KnownRecords.SentValue(filled.apply(letters), letters)));
        return new KnownRecords.SentFields(names, fields, newName);
    }

    private HttpStep step(ApiCall call) {
        return call.step(client.plan().headers().keySet(), Map.of());
    }

    /** Whether a read that works for the client is refused without its credentials. */
    boolean needsLogin(ApiCall read) {
        var key = newKey();
        var values = keptIds(read);
        values.putAll(FreshValue.all(key));
        return client.user()
                .sendAnonymously(http, step(read), key, values, timeout)
                .loggedOut();
    }

    /** Whether it reports a limit with another status than 429. */
    static boolean usedUpQuota(HttpAnswer answer) {
        return answer.status() / 100 == 4
                && !answer.rateLimited()
                && (answer.headers().get("Retry-After") != null
                        || LIMIT.matcher(answer.body()).find());
    }

    private static CallOutcome failure(HttpAnswer answer) {
        var status = answer.status();
        if (status / 100 != 4) {
            return TAKEN.matcher(answer.body()).find() ? CallOutcome.REFUSED : CallOutcome.FAILED;
        }
        if (answer.rateLimited() || usedUpQuota(answer)) {
            return CallOutcome.NOT_EXERCISED;
        }
        return status == 404 || status == 405 ? CallOutcome.FAILED : CallOutcome.REFUSED;
    }

    @Override
    public void close() {
        http.close();
    }
}
