package aeterna.chaos.stack;

import aeterna.chaos.model.Problem;
import aeterna.chaos.time.DurationText;
import aeterna.chaos.time.Timekeeper;
import java.time.Duration;
import java.util.Optional;
import java.util.regex.Pattern;

/** Detects a client whose login stays refused, so that a deployment fails early. */
final class RefusedLogin {
    /** A database that initialises, or an operator, may create the user after the pod is Ready. */
    private static final Duration GRACE = Duration.ofSeconds(40);

    private static final Pattern REFUSAL = Pattern.compile(String.join(
            "|",
            // PostgreSQL, also behind a pooler; MongoDB; Kafka
            "\\b(28P01|28000) |(?i:authentication failed)|no password was provided|(?i:no such user)",
            "requires authentication|Exception authenticating|SaslAuthenticationException",
            // MySQL, Redis, AMQP, NATS, etcd
            "Access denied for user|WRONGPASS|NOAUTH|ERR invalid password|without any password configured",
            "ACCESS_REFUSED|Authorization Violation|user name is empty",
            // HTTP and gRPC
            "\\bHTTP 401\\b|'401 |\\(UNAUTHENTICATED\\)"));

    private final Timekeeper clock;
    private Optional<Long> since = Optional.empty();

    RefusedLogin(Timekeeper clock) {
        this.clock = clock;
    }

    /**
     * Takes the message of the failing health check.
     *
     * @param idle how long no pod has made progress; a Job may still be creating the user
     */
    Optional<Problem> lasting(String seen, Duration idle) {
        since = REFUSAL.matcher(seen).find() ? since.or(() -> Optional.of(clock.nanos())) : Optional.empty();
        return since.map(clock::since)
                .filter(refused -> refused.compareTo(GRACE) >= 0 && idle.compareTo(GRACE) >= 0)
                .map(refused -> new Problem(
                        "a client's login has been refused for " + DurationText.of(refused) + ": " + seen,
                        "Correct the client's credentials in the stack file, or the Secret that they come from."));
    }
}
