package aeterna.chaos.client.http;

import aeterna.chaos.model.Op;
import aeterna.chaos.time.Clock;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** The one session that all requests of a client share. Only one login is in flight at a time. Thread-safe. */
final class HttpLogin {
    /** The pause after a refused login or a failed renewal. Servers limit the rate of logins. */
    private static final Duration PAUSE = Duration.ofSeconds(1);

    private final Supplier<HttpConversation> login;
    private final Clock clock;
    private volatile Optional<LoginAttempt> current = Optional.empty();
    private CompletableFuture<LoginAttempt> latest;

    /** @param lifetime empty if the server does not state it */
    record LoginAttempt(HttpConversation conversation, long began, Optional<Duration> lifetime) {
        boolean succeeded() {
            return conversation.reply().outcome() == Op.Outcome.OK;
        }
    }

    HttpLogin(Supplier<HttpConversation> login, Clock clock) {
        this.login = login;
        this.clock = clock;
    }

    /** Starts with the current session of another login. */
    synchronized void adopt(HttpLogin other) {
        current = other.current;
    }

    /** The current session, or else a new login, which may have failed. */
    LoginAttempt session() {
        return currentOrNext().join();
    }

    private synchronized CompletableFuture<LoginAttempt> currentOrNext() {
        current = current.filter(session -> !used(session, 0.95));
        return current.map(CompletableFuture::completedFuture)
                .orElseGet(() ->
                        attemptUnless(last -> last.conversation().lastAnswer().status() / 100 == 4));
    }

    /** Renews an old session in the background. That happens only after a success, so that it cannot hide the loss of the session. */
    synchronized void served(LoginAttempt session) {
        if (current.equals(Optional.of(session)) && used(session, 0.6)) {
            var unused = attemptUnless(last -> !last.succeeded());
        }
    }

    /** Forgets a session. True if it was the current one and no renewal was under way, which some servers end it for. */
    synchronized boolean discard(LoginAttempt session) {
        if (!current.equals(Optional.of(session))) {
            return false;
        }
        current = Optional.empty();
        return latest == null || latest.isDone();
    }

    private boolean used(LoginAttempt session, double share) {
        return session.lifetime()
                .filter(life -> clock.since(session.began()).toMillis() / 1e3 >= share * life.toSeconds())
                .isPresent();
    }

    /** Starts a login, unless one is in flight or the last one calls for a pause. */
    private CompletableFuture<LoginAttempt> attemptUnless(Predicate<LoginAttempt> pauses) {
        if (latest == null
                || latest.isCompletedExceptionally()
                || (latest.isDone()
                        && !(pauses.test(latest.join())
                                && clock.since(latest.join().began()).compareTo(PAUSE) < 0))) {
            latest = CompletableFuture.supplyAsync(this::attempt, work -> {
                var thread = new Thread(work, "login");
                thread.setDaemon(true);
                thread.start();
            });
        }
        return latest;
    }

    private LoginAttempt attempt() {
        var began = clock.nanos();
        var conversation = login.get();
        var attempt = new LoginAttempt(conversation, began, TokenLifetime.of(conversation, clock.wallTime()));
        if (attempt.succeeded()) {
            synchronized (this) {
                current = Optional.of(attempt);
            }
        }
        return attempt;
    }
}
