package aeterna.chaos.client.http;

import aeterna.chaos.client.ApiCalls;
import aeterna.chaos.client.ClientNotices;
import aeterna.chaos.client.ClientOperation;
import aeterna.chaos.client.ClientSession;
import aeterna.chaos.client.EndpointTraits;
import aeterna.chaos.client.KeyLookup;
import aeterna.chaos.client.LocalPorts;
import aeterna.chaos.client.ParallelReads;
import aeterna.chaos.client.Reply;
import aeterna.chaos.client.SavedValues;
import aeterna.chaos.client.TemplateEndpoint;
import aeterna.chaos.client.Timeouts;
import aeterna.chaos.model.LedgerEvent;
import aeterna.chaos.model.Op;
import aeterna.chaos.time.Timekeeper;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import okhttp3.HttpUrl;
import org.apache.commons.lang3.compare.ComparableUtils;

/** Sends the requests of an {@link HttpPlan}. It neither retries nor follows redirects. */
public final class HttpPlanEndpoint implements TemplateEndpoint.Implementation {

    /** A read-back is not measured, and a server answers more slowly while many keys are asked for. */
    private static final Duration READ_BACK = Duration.ofSeconds(20);

    private final String name;
    private final HttpPlan plan;
    private final Duration timeout;
    private final HttpTransport transport;

    private final HttpUser user;
    private final UsualAnswers usual = new UsualAnswers();
    private final Optional<HttpRecords> records;
    private final Optional<HttpReadBack> readBack;
    private final Timekeeper time;
    private final Duration deadline;

    /** Whether its records come from an OpenAPI document. It then shares the session of the client's own endpoint. */
    private final boolean generated;

    private final Optional<ApiCalls> apiCalls;
    private volatile boolean proven;

    /** Present from the end of the baseline until the clients close. */
    private Optional<Timekeeper.Repeating> measuredLogins = Optional.empty();

    /** @param deadline the client's deadline: steady checks wait at least that long for an answer */
    public HttpPlanEndpoint(
            String name, String address, HttpPlan plan, Duration deadline, HttpTransport transport, Timekeeper time) {
        this(
                name,
                plan,
                deadline,
                transport,
                time,
                new SavedValues(),
                false,
                usual -> new HttpUser(plan, HttpUrl.get(address), transport, Timeouts.question(deadline), time, usual));
    }

    private HttpPlanEndpoint(
            String name,
            HttpPlan plan,
            Duration deadline,
            HttpTransport transport,
            Timekeeper time,
            SavedValues saved,
            boolean generated,
            Function<UsualAnswers, HttpUser> users) {
        this.time = time;
        this.name = name;
        this.plan = plan;
        this.transport = transport;
        this.deadline = deadline;
        this.generated = generated;

        timeout = Timeouts.question(deadline);
        user = users.apply(usual);
        records = plan.read().isPresent()
                ? Optional.of(new HttpRecords(plan, usual, saved, ComparableUtils.max(READ_BACK, deadline), time))
                : Optional.empty();
        readBack = plan.read().map(read -> new HttpReadBack(records.orElseThrow(), read.mentions(), time, usual));
        var ignored = plan.read().map(HttpPlan.RecordRead::ignored).orElse(List.of());
        apiCalls = Optional.of(new HttpApiCalls(this, ignored, HttpApiCalls.RecordPlanner.NONE));
    }

    /**
     * An endpoint for other records, with this one's session.
     *
     * @param values the values that its requests need for a key
     */
    HttpPlanEndpoint with(HttpPlan other, SavedValues saved, Function<String, Map<String, String>> values) {
        return new HttpPlanEndpoint(
                name, other, deadline, transport, time, saved, true, any -> new HttpUser(user, other, values));
    }

    HttpPlan plan() {
        return plan;
    }

    HttpUser user() {
        return user;
    }

    HttpOnce connection(Op.Connection connection) {
        return new HttpOnce(connection, transport);
    }

    @Override
    public Optional<ApiCalls> apiCalls() {
        return apiCalls;
    }

    /** Registered in {@code META-INF/services}. */
    public static final class DialogueFactory implements TemplateEndpoint.Factory {
        @Override
        public HttpPlanEndpoint create(
                String name, String address, TemplateEndpoint.Dialogue dialogue, Duration deadline) {
            return new HttpPlanEndpoint(
                    name, address, HttpPlan.of(dialogue), deadline, HttpTransport.PLAIN, Timekeeper.system());
        }
    }

    @Override
    public ClientSession open(Op.Connection connection) {
        return open(connection(connection));
    }

    ClientSession open(HttpOnce http) {
        return new HttpSession(http, usual);
    }

    Reply writeForProof(String key) {
        try (var session = forCheck()) {
            return session.write(key, timeout);
        }
    }

    /** The answers to steady checks are no baseline, because they include those of a service that is still starting. */
    private HttpSession forCheck() {
        return new HttpSession(new HttpOnce(Op.Connection.NEW, transport), new UsualAnswers());
    }

    @Override
    public Map<String, Integer> storedKeys(String prefix) throws IOException {
        return storedKeys(prefix, key -> true, ParallelReads.DEFAULT_CONCURRENCY);
    }

    /** A key that was found once is not asked for again. */
    @Override
    public Map<String, Integer> storedKeys(String prefix, Predicate<String> wanted, int concurrency)
            throws IOException {
        try (var http = HttpOnce.forReadBack(transport)) {
            return readBack.isPresent()
                    ? readBack.get().storedKeys(source(user, http), prefix, wanted, concurrency)
                    : Map.of();
        }
    }

    @Override
    public boolean has(String key) throws IOException {
        try (var http = HttpOnce.forReadBack(transport)) {
            return readBack.isPresent() && readBack.get().names(source(user, http), key);
        }
    }

    /** The first proof reads after a new login. Data that only its own session can see would look lost after each renewal. */
    @Override
    public Reply prove(String written, String neverWritten) {
        var error = writeForProof(written).error();
        if (!error.isEmpty()) {
            return Reply.fail(plan.named("write") + " failed: " + error);
        }
        if (!proven) {
            user.logOut();
        }
        return confirm(written, neverWritten);
    }

    @Override
    public Reply confirm(String written, String neverWritten) {
        try (var http = HttpOnce.forReadBack(transport)) {
            var reply = readBack.isPresent()
                    ? readBack.get().confirm(source(user, http), written, neverWritten)
                    : Reply.fail(NOT_FOUND);
            if (reply.error().isEmpty() && !proven) {
                reply = records.orElseThrow()
                        .mistake(source(user, http), written)
                        .map(Reply::fail)
                        .orElse(reply);
                proven = reply.error().isEmpty();
            }
            return reply;
        } catch (IOException unread) {
            return Reply.fail(String.valueOf(unread.getMessage()));
        }
    }

    @Override
    public Duration timeout() {
        return timeout;
    }

    @Override
    public String describe(ClientOperation operation) {
        var step = switch (operation) {
            case READ -> Optional.<HttpStep>empty();
            case READ_KEY -> plan.read().map(HttpPlan.RecordRead::request);
            case WRITE, UNCHECKED_WRITE -> plan.write().stream().reduce((earlier, later) -> later);
        };
        return transport.redaction().of(step.map(HttpStep::toString).orElseGet(plan::toString));
    }

    @Override
    public EndpointTraits traits() {
        return new EndpointTraits(
                EndpointTraits.DEFAULT.maxInFlight(), true, plan.savedForRead().isEmpty() ? "" : SavedValues.CAVEAT);
    }

    @Override
    public Optional<SavedValues> savedValues() {
        return records.map(HttpRecords::saved);
    }

    @Override
    public Optional<KeyLookup> lookup() {
        return lookupAs(user);
    }

    @Override
    public Optional<KeyLookup> lookupAt(String address) {
        return lookupAs(user.at(HttpUrl.get(transport.url(address))));
    }

    private Optional<KeyLookup> lookupAs(HttpUser reader) {
        return readBack.map(back -> keys -> {
            try (var http = HttpOnce.forReadBack(transport)) {
                var found = back.find(source(reader, http), keys);
                // A pod that does not know the session may hide the user's records.
                return found.containsValue(false) && reader.dropForeignSession()
                        ? back.find(source(reader, http), keys)
                        : found;
            }
        });
    }

    /** All sessions share what the endpoint has learned, so only the first call has an effect. */
    private synchronized void beginMeasuring(ClientNotices notices) {
        if (measuredLogins.isEmpty()) {
            usual.endBaseline(notices);
            records.ifPresent(HttpRecords::endBaseline);
            measuredLogins = Optional.of(
                    plan.login().isEmpty() || generated
                            ? () -> {}
                            : MeasuredLogins.start(user, plan.loginEvery(), time, notices));
        }
    }

    private synchronized void endMeasuring() {
        measuredLogins.ifPresent(Timekeeper.Repeating::close);
        measuredLogins = Optional.empty();
        usual.endExperiment();
        records.ifPresent(HttpRecords::endExperiment);
    }

    private HttpRecords.RecordSource source(HttpUser reader, HttpOnce http) {
        return (key, saved, within) ->
                reader.send(http, List.of(plan.read().orElseThrow().request()), key, saved, within);
    }

    @Override
    public void forget(String prefix) {
        readBack.ifPresent(reader -> reader.forget(prefix));
    }

    @Override
    public Reply ping() {
        try (var session = forCheck()) {
            var reply = session.read(timeout);
            // The service is up, and waiting would not shrink its answer. The warm-up reports it as a bad request.
            return session.http.gotOversizedSuccess() ? Reply.ok("", 0) : reply;
        }
    }

    @Override
    public String toString() {
        return name;
    }

    private final class HttpSession implements ClientSession {
        private final HttpOnce http;
        private final UsualAnswers baseline;

        /** These reads are not measured, so they must not use up the broken connections of those that are. */
        private final HttpOnce firstReads = new HttpOnce(Op.Connection.REUSED, transport);

        private volatile boolean measuring;

        HttpSession(HttpOnce http, UsualAnswers baseline) {
            this.http = http;
            this.baseline = baseline;
        }

        @Override
        public Reply write(String key, Duration within) {
            var written = records.orElseThrow(() -> new IllegalStateException(name + " defines no write request"));
            written.sent(key);
            var sent = user.send(http, plan.write(), key, Map.of(), within);
            var reply = compared(UsualAnswers.AnswerKind.WRITE, plan.write(), sent);
            if (reply.outcome() == Op.Outcome.OK) {
                written.acknowledged(key, sent.values().values());
                if (baseline.equals(usual)) {
                    written.track(source(user, firstReads), key, within);
                }
            } else if (generated && ApiCaller.usedUpQuota(sent.lastAnswer())) {
                usual.notice(
                        LedgerEvent.Notice.MISTAKE,
                        "its writes have used up a limit of " + plan.write().get(0)
                                + ". Raise it, or list that under 'openapi.skip'");
            }
            return generated && sent.lastAnswer().status() >= 400
                    ? reply.withError(reply.error() + " for " + plan.write().get(0))
                    : reply;
        }

        @Override
        public Optional<LocalPorts> localPorts() {
            return Optional.of(http.localPorts());
        }

        @Override
        public Reply writeUnchecked(String key, Duration within) {
            return compared(
                    UsualAnswers.AnswerKind.WRITE, plan.write(), user.send(http, plan.write(), key, Map.of(), within));
        }

        @Override
        public Reply readKey(String key, Duration within) {
            var written = records.orElseThrow();
            return written.readable(key)
                    ? written.read(source(user, http), key, within).ofRead()
                    : read(within);
        }

        @Override
        public Reply read(Duration within) {
            var poll = plan.poll();
            return compared(UsualAnswers.AnswerKind.POLL, poll, user.send(http, poll, "", Map.of(), within))
                    .ofRead();
        }

        private Reply compared(UsualAnswers.AnswerKind kind, List<HttpStep> steps, HttpConversation sent) {
            if (sent.reply().outcome() != Op.Outcome.OK) {
                return sent.reply();
            }
            return baseline.mismatch(kind, steps.getLast(), sent)
                    .map(Reply::unknown)
                    .orElse(sent.reply());
        }

        @Override
        public void endBaseline(ClientNotices notices) {
            measuring = true;
            beginMeasuring(notices);
        }

        @Override
        public void close() {
            if (measuring) {
                measuring = false;
                endMeasuring();
            }
            http.close();
            firstReads.close();
        }
    }
}
