package aeterna.chaos.client.http;

import aeterna.chaos.model.Op;
import aeterna.chaos.time.Clock;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** The one session that all requests of a client share. Only one login is in flight at a time. Thread-safe. */
final class HttpLogin {
    /** The pause after a failed login, because servers limit their rate. It doubles only once, because it adds to a measured outage. */
    private static final Duration PAUSE = Duration.ofSeconds(1);

    /** Some servers end a session at the user's next login. Its requests are then rejected within this time. */
    private static final Duration TAKEOVER = Duration.ofSeconds(2);

    private final Supplier<HttpConversation> login;
    private final Clock clock;
    private final Consumer<LoginAttempt> onSuccess;
    private volatile Optional<LoginAttempt> current = Optional.empty();
    private CompletableFuture<LoginAttempt> latest;
    private Optional<LoginAttempt> finished = Optional.empty();
    private boolean inFlight;
    private int failures;

    /** @param lifetime empty if the server does not state it */
    record LoginAttempt(HttpConversation conversation, long began, long ended, Optional<Duration> lifetime) {
        boolean succeeded() {
            return conversation.reply().outcome() == Op.Outcome.OK;
        }
    }

    HttpLogin(Supplier<HttpConversation> login, Clock clock, Consumer<LoginAttempt> onSuccess) {
        this.onSuccess = onSuccess;
        this.login = login;
        this.clock = clock;
    }

    /** Starts with the current session of another login. */
    synchronized void adopt(HttpLogin other) {
        current = other.current;
    }

    /** Forgets the session if it was adopted, and says whether it was. */
    synchronized boolean dropAdopted() {
        var adopted = latest == null && current.isPresent();
        if (adopted) {
            current = Optional.empty();
        }
        return adopted;
    }

    /** Forgets the session if its lifetime is over, and says whether it was. */
    synchronized boolean dropExpired() {
        return current.filter(session -> used(session, 0.95)).map(this::discard).orElse(false);
    }

    /** The current session, or else a new login, which may have failed. */
    LoginAttempt session() {
        return currentOrNext().join();
    }

    private synchronized CompletableFuture<LoginAttempt> currentOrNext() {
        return current.map(CompletableFuture::completedFuture).orElseGet(() -> next(true));
    }

    /** A further login. The requests keep their session, so that its loss still shows. */
    LoginAttempt another() {
        return next(false).join();
    }

    /** Replaces a session, but keeps it if the login fails. */
    LoginAttempt renew(LoginAttempt session) {
        return current.filter(other -> !other.equals(session))
                .orElseGet(() -> next(true).join());
    }

    /** Renews an old session in the background. That happens only after a success, so that it cannot hide the loss of the session. */
    synchronized void served(LoginAttempt session) {
        if (current.equals(Optional.of(session)) && used(session, 0.6)) {
            var _ = next(true);
        }
    }

    /** Continues with the session of a login that has ended the current one. */
    synchronized void continueWith(LoginAttempt later) {
        current = Optional.of(later);
    }

    /** Forgets a session. True if it was the current one. */
    synchronized boolean discard(LoginAttempt session) {
        var wasCurrent = current.equals(Optional.of(session));
        if (wasCurrent) {
            current = Optional.empty();
        }
        return wasCurrent;
    }

    /** Whether a later login of this client explains that a session was rejected. That login then takes its place. */
    synchronized boolean superseded(LoginAttempt session) {
        var later = finished.filter(last -> !inFlight
                && last.succeeded()
                && !last.equals(session)
                && clock.since(last.ended()).compareTo(TAKEOVER) < 0);
        var explained = inFlight || later.isPresent();
        if (explained && discard(session)) {
            current = later;
        }
        return explained;
    }

    private boolean used(LoginAttempt session, double share) {
        return session.lifetime()
                .filter(life -> clock.since(session.began()).toMillis() / 1e3 >= share * life.toSeconds())
                .isPresent();
    }

    /** Starts a login, unless one is in flight or the last one calls for a pause. */
    private synchronized CompletableFuture<LoginAttempt> next(boolean replaces) {
        var pausing = finished.filter(
                        last -> clock.since(last.began()).compareTo(PAUSE.multipliedBy(Math.min(failures, 2))) < 0)
                .isPresent();
        if (inFlight ? latest.isCompletedExceptionally() : !pausing) {
            inFlight = true;
            latest = CompletableFuture.supplyAsync(() -> attempt(replaces), work -> {
                var thread = new Thread(work, "login");
                thread.setDaemon(true);
                thread.start();
            });
        }
        return latest;
    }

    private LoginAttempt attempt(boolean replaces) {
        var began = clock.nanos();
        var conversation = login.get();
        var attempt =
                new LoginAttempt(conversation, began, clock.nanos(), TokenLifetime.of(conversation, clock.wallTime()));
        if (attempt.succeeded()) {
            onSuccess.accept(attempt);
        }
        synchronized (this) {
            inFlight = false;
            finished = Optional.of(attempt);
            failures = attempt.succeeded() ? 0 : failures + 1;
            if (attempt.succeeded() && (replaces || current.isEmpty())) {
                current = finished;
            }
        }
        return attempt;
    }
}
