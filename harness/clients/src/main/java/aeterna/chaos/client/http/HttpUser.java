package aeterna.chaos.client.http;

import aeterna.chaos.client.ClientNotices;
import aeterna.chaos.client.CustomEndpoint;
import aeterna.chaos.client.Reply;
import aeterna.chaos.model.LedgerEvent.Notice;
import aeterna.chaos.model.Op;
import aeterna.chaos.model.Words;
import aeterna.chaos.time.Clock;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import okhttp3.HttpUrl;

/** Sends a client's requests to one address, and logs in when that is necessary. Thread-safe. */
final class HttpUser {
    /** No session expires this early, so the rejection of a younger one is a failed request. */
    private static final Duration SHORTEST_SESSION = Duration.ofSeconds(10);

    /** What Flask and Rails answer to a stale CSRF token. A user would reload the page, and log in again. */
    private static final Set<Integer> STALE_FORM = Set.of(400, 422);

    private final HttpPlan plan;
    private final HttpUrl root;
    private final HttpTransport transport;
    private final Duration loginTimeout;
    private final Clock clock;
    private final ClientNotices notices;
    private final HttpLogin login;

    /** The user's last login at the Service and at each pod. */
    private final Map<HttpUrl, HttpLogin.LoginAttempt> lastLogins;

    /** Those logins after which the current session still had access to records. */
    private volatile List<HttpLogin.LoginAttempt> survived = List.of();

    private volatile boolean loginLeavesItsForm;
    private volatile Optional<HttpLogin.LoginAttempt> lastWriter = Optional.empty();
    private final AtomicReference<OptionalLong> lastFailure;

    /** The values that generated requests need for a key. */
    private final Function<String, Map<String, String>> generated;

    public HttpUser(
            HttpPlan plan,
            HttpUrl root,
            HttpTransport transport,
            Duration loginTimeout,
            Clock clock,
            ClientNotices notices) {
        this(plan, root, transport, loginTimeout, clock, notices, new ConcurrentHashMap<>(), key -> Map.of());
    }

    private HttpUser(
            HttpPlan plan,
            HttpUrl root,
            HttpTransport transport,
            Duration loginTimeout,
            Clock clock,
            ClientNotices notices,
            Map<HttpUrl, HttpLogin.LoginAttempt> lastLogins,
            Function<String, Map<String, String>> generated) {
        this.generated = generated;
        lastFailure = new AtomicReference<>(OptionalLong.empty());
        this.lastLogins = lastLogins;
        this.plan = plan;
        this.root = root;
        this.transport = transport;
        this.loginTimeout = loginTimeout;
        this.clock = clock;
        this.notices = notices;
        login = new HttpLogin(this::logIn, clock, session -> lastLogins.put(root, session));
    }

    /** The same user with the same session, for other requests. */
    HttpUser(HttpUser same, HttpPlan plan, Function<String, Map<String, String>> generated) {
        this.plan = plan;
        this.generated = generated;
        root = same.root;
        transport = same.transport;
        loginTimeout = same.loginTimeout;
        clock = same.clock;
        notices = same.notices;
        login = same.login;
        lastLogins = same.lastLogins;
        lastFailure = same.lastFailure;
    }

    private HttpConversation logIn() {
        try (var http = new HttpOnce(Op.Connection.REUSED, transport)) {
            // Some servers need a new name for each token.
            var key = CustomEndpoint.KEY_PREFIX + UUID.randomUUID().toString().substring(10);
            var attempt = conversation(key, anonymous(), Map.of()).send(http, plan.login(), loginTimeout);
            attempt.tokens()
                    .filter(token -> !plan.credentials().containsValue(token))
                    .forEach(token -> notices.notice(Notice.CREDENTIAL, token));
            if (attempt.reply().outcome() == Op.Outcome.OK && !attempt.returnedToLogin()) {
                loginLeavesItsForm = true;
            }
            return loginLeavesItsForm && attempt.returnedToLogin()
                    ? attempt.failed(Reply.fail(attempt.lastAnswer().brief()))
                    : attempt;
        }
    }

    /** Logs in as a further visitor, and polls with that session. A login can be accepted although its session is not stored. */
    HttpConversation visit() {
        var session = login.another();
        if (!session.succeeded()) {
            return session.conversation();
        }
        try (var http = new HttpOnce(Op.Connection.NEW, transport)) {
            var poll =
                    conversation("", session.conversation().values(), Map.of()).send(http, plan.poll(), loginTimeout);
            return poll.reply().outcome() == Op.Outcome.OK ? session.conversation() : poll;
        }
    }

    /** Whether a request has failed within that time. */
    boolean failedWithin(Duration time) {
        return lastFailure.get().stream().anyMatch(at -> clock.since(at).compareTo(time) < 0);
    }

    /**
     * Sends the requests once. Only if the session may have expired, and nothing has taken effect, are they repeated after a new login.
     *
     * @param saved what the write of this key saved
     */
    public HttpConversation send(
            HttpOnce http, List<HttpStep> steps, String key, Map<String, String> saved, Duration within) {
        if (!plan.login().isEmpty() && login.dropExpired()) {
            notices.notice(
                    Notice.SESSION_ENDED,
                    "logged in again, because its session expired during an outage. The fault may have ended it too");
        }
        var sent = plan.login().isEmpty()
                ? checkFixedToken(conversation(key, anonymous(), saved).send(http, steps, within))
                : sendInSession(http, steps, key, saved, within);
        if (sent.reply().outcome() != Op.Outcome.OK && !sent.notFound()) {
            lastFailure.set(OptionalLong.of(clock.nanos()));
            notices.notice(sent.lastAnswer().rateLimited() ? Notice.RATE_LIMITED : Notice.FAILED_OTHERWISE, "");
        }
        return sent;
    }

    /** Sends a request that is not measured. Its rejection may only mean that this user lacks a right, so the session stays. */
    HttpConversation sendAside(HttpOnce http, HttpStep step, String key, Map<String, String> values, Duration within) {
        if (plan.login().isEmpty()) {
            return conversation(key, anonymous(), values).send(http, List.of(step), within);
        }
        var session = login.session();
        var conversation = conversation(key, session.conversation().values(), values);
        if (!session.succeeded()) {
            return conversation.failed(loginFailure(session.conversation()));
        }
        if (conversation.send(http, List.of(step), within).reply().outcome() == Op.Outcome.OK) {
            login.served(session);
        }
        return conversation;
    }

    /** Sends a request without cookies, and with no other header of the client than {@code Host}. */
    HttpConversation sendAnonymously(
            HttpOnce http, HttpStep step, String key, Map<String, String> values, Duration within) {
        var host = new HashMap<>(plan.headers());
        host.keySet().removeIf(name -> !name.equalsIgnoreCase("Host"));
        return new HttpConversation(
                        plan.with(List.of(), Optional.empty(), host),
                        root,
                        transport.redaction(),
                        new RequestValues(key, values, Map.of()))
                .send(http, List.of(step), within);
    }

    /** Logs in again, if the client has a login. If that fails, it keeps the session and returns the error. */
    Optional<String> renewSession() {
        return plan.login().isEmpty()
                ? Optional.empty()
                : Optional.of(login.renew(login.session()))
                        .filter(attempt -> !attempt.succeeded())
                        .map(attempt -> attempt.conversation().reply().error());
    }

    private HttpConversation sendInSession(
            HttpOnce http, List<HttpStep> steps, String key, Map<String, String> saved, Duration within) {
        for (var repeated = false; ; repeated = true) {
            var session = login.session();
            var conversation = conversation(key, session.conversation().values(), saved);
            if (!session.succeeded()) {
                return conversation.failed(loginFailure(session.conversation()));
            }
            var otherLogins = List.copyOf(lastLogins.values());
            var outcome = conversation.send(http, steps, within).reply().outcome();
            if (outcome == Op.Outcome.OK) {
                login.served(session);
                if (!steps.equals(plan.poll())) {
                    survived = otherLogins;
                }
            } else if (conversation.notFound()) {
                return inLaterSession(
                                session,
                                values -> conversation(key, values, saved).send(http, steps, within))
                        .orElse(conversation);
            }
            // A measured login may have ended the session, which is no failure of the stack.
            if (!repeated && mayBeAnonymous(steps, conversation) && login.superseded(session)) {
                continue;
            }
            if (steps.equals(plan.write())) {
                renewIfStale(session, conversation);
            }
            if (!conversation.loggedOut()) {
                return conversation;
            }
            var age = clock.since(session.began());
            var superseded = login.superseded(session);
            if (login.discard(session)) {
                notices.notice(
                        Notice.SESSION_ENDED,
                        "had to log in again, because the server rejected its session after " + Words.of(age)
                                + session.lifetime()
                                        .map(life -> ", before it expired")
                                        .orElse(", which may have expired"));
            }
            var withoutEffect = outcome == Op.Outcome.FAIL || steps.stream().allMatch(HttpStep::safe);
            if (repeated || !withoutEffect || (!superseded && age.compareTo(SHORTEST_SESSION) < 0)) {
                return conversation;
            }
        }
    }

    /** Whether the server refused a write's form or hid the polled page, as it may for a visitor without a session. */
    private boolean mayBeAnonymous(List<HttpStep> steps, HttpConversation conversation) {
        var status = conversation.lastAnswer().status();
        return conversation.reply().outcome() == Op.Outcome.FAIL
                && (steps.equals(plan.write())
                        ? STALE_FORM.contains(status)
                        : steps.equals(plan.poll()) && HttpOnce.notFound(status));
    }

    /**
     * Repeats a read that found nothing. A login may end the user's other sessions, and a server may hide records from anonymous visitors.
     * Empty if no later login finds the record either.
     */
    private Optional<HttpConversation> inLaterSession(
            HttpLogin.LoginAttempt session, Function<RequestValues, HttpConversation> read) {
        for (var later : lastLogins.values()) {
            if (later.began() >= session.began() && !later.equals(session) && !survived.contains(later)) {
                var again = read.apply(later.conversation().values());
                if (again.reply().outcome() == Op.Outcome.OK) {
                    login.continueWith(later);
                }
                if (!again.notFound() && !again.loggedOut()) {
                    return Optional.of(again);
                }
            }
        }
        return Optional.empty();
    }

    private void renewIfStale(HttpLogin.LoginAttempt session, HttpConversation write) {
        if (write.reply().outcome() == Op.Outcome.OK) {
            lastWriter = Optional.of(session);
        }
        var status = write.lastAnswer().status();
        var mayHaveEnded = lastWriter.equals(Optional.of(session))
                || clock.since(session.began()).compareTo(SHORTEST_SESSION) >= 0;
        if (STALE_FORM.contains(status)
                && mayHaveEnded
                && !login.superseded(session)
                && login.renew(session).succeeded()) {
            notices.notice(
                    Notice.SESSION_ENDED,
                    "had to log in again, because the server refused a write with HTTP " + status);
        }
    }

    /** The same user at one pod. It first tries the current session there, because logins are slow by design. */
    public HttpUser at(HttpUrl pod) {
        var user = new HttpUser(
                plan,
                pod,
                transport,
                loginTimeout,
                clock,
                (kind, text) -> {
                    if (kind == Notice.CREDENTIAL) {
                        notices.notice(kind, text);
                    }
                },
                lastLogins,
                generated);
        user.login.adopt(login);
        return user;
    }

    /** Makes the next request log in if the session came from another address, and says whether it did. */
    public boolean dropForeignSession() {
        return login.dropAdopted();
    }

    /** Makes the next request log in again. */
    public void logOut() {
        if (!plan.login().isEmpty()) {
            login.discard(login.session());
        }
    }

    private Reply loginFailure(HttpConversation attempt) {
        if (attempt.lastAnswer().rateLimited()) {
            notices.notice(
                    Notice.MISTAKE,
                    plan.named("login") + " got HTTP 429. Raise 'loginEvery', or the test user's rate limit");
        }
        var status = attempt.lastAnswer().status();
        var refused = status > 0 && status < 500;
        return Reply.fail(plan.named("login")
                + (refused ? ": authentication failed: " : " failed: ")
                + attempt.reply().error());
    }

    private HttpConversation checkFixedToken(HttpConversation conversation) {
        if (!conversation.loggedOut()
                || plan.headers().values().stream()
                        .flatMap(value -> TokenLifetime.expiry(value).stream())
                        .noneMatch(expiry -> expiry <= clock.wallTime().getEpochSecond())) {
            return conversation;
        }
        var mistake = "the token in " + plan.named("headers") + " has expired. Add a 'login', which renews it";
        notices.notice(Notice.MISTAKE, mistake);
        return conversation.failed(conversation
                .reply()
                .withError("HTTP " + conversation.lastAnswer().status() + ", because " + mistake));
    }

    private RequestValues anonymous() {
        return new RequestValues("", plan.credentials(), Map.of());
    }

    private HttpConversation conversation(String key, RequestValues session, Map<String, String> saved) {
        var values = new HashMap<>(session.values());
        values.putAll(generated.apply(key));
        values.putAll(saved);
        return new HttpConversation(
                plan, root, transport.redaction(), new RequestValues(key, values, session.cookies()));
    }
}
