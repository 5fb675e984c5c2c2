package aeterna.chaos.client.redis;

import aeterna.chaos.client.CacheEndpoint;
import aeterna.chaos.client.ClientSession;
import aeterna.chaos.client.Reply;
import aeterna.chaos.model.Op;
import aeterna.chaos.time.Timekeeper;
import java.time.Duration;
import java.util.function.Function;
import java.util.function.Supplier;
import org.apache.commons.lang3.compare.ComparableUtils;

/**
 * Starts a new client from the Service about once a second, and fails the requests over new connections while none can start. Those
 * requests reuse a known topology, so they would not notice that the Service leads nowhere. Thread-safe.
 *
 * <p>The Service may lead to a pod that is down but still Ready. An application then tries again, or has several addresses. So a start that
 * hangs or fails is joined by others, and any one of them suffices.
 */
public final class ClientStarts {
    private static final Duration INTERVAL = Duration.ofSeconds(1);

    /** How long a start vouches for the Service. Until then, no request waits for the next one. */
    private static final Duration VALID = INTERVAL.multipliedBy(2);

    private static final Duration STAGGER = Duration.ofMillis(250);
    private static final Duration POLL = Duration.ofMillis(10);

    /** The stagger grows by this many hanging starts, because each holds threads until its timeout. */
    private static final int HANGING = 4;

    /** A request gives up after this many failures. With one pod in three down, that is one request in 6,500. */
    private static final int TRIES = 8;

    private final Supplier<Reply> start;
    private final Timekeeper time;
    private long succeeded;
    private long launched;
    private long failures;
    private int running;
    private String error = "";

    /** @param start finds the store's members from the Service alone, within a timeout of its own */
    public ClientStarts(Supplier<Reply> start, Timekeeper time) {
        this.start = start;
        this.time = time;
        succeeded = time.nanos() - VALID.toNanos();
        launched = succeeded;
    }

    /** The session, made to depend on the starts if it opens new connections. A running application needs no Service. */
    public ClientSession before(Op.Connection connection, ClientSession session) {
        if (connection != Op.Connection.NEW) {
            return session;
        }
        return new ClientSession() {
            @Override
            public Reply write(String key, Duration within) {
                return send(within, left -> session.write(key, left));
            }

            @Override
            public Reply read(Duration within) {
                return send(within, session::read);
            }

            @Override
            public Reply readKey(String key, Duration within) {
                return send(within, left -> session.readKey(key, left));
            }

            @Override
            public void close() {
                session.close();
            }
        };
    }

    private Reply send(Duration within, Function<Duration, Reply> request) {
        var began = time.nanos();
        var lastTry = failures() + TRIES;
        // It ends before the deadline, so that a write is known not to have been sent.
        var patience = within.multipliedBy(3).dividedBy(4);
        try {
            while (!startedRecently()) {
                if (failures() >= lastTry || time.since(began).compareTo(patience) >= 0) {
                    return refusal();
                }
                time.pause(POLL);
            }
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
            return refusal();
        }
        return request.apply(ComparableUtils.max(POLL, within.minus(time.since(began))));
    }

    /** Also launches the next start if one is due. */
    private synchronized boolean startedRecently() {
        var age = time.since(succeeded);
        var stagger = STAGGER.multipliedBy(Math.max(1, running / HANGING));
        if (age.compareTo(INTERVAL) >= 0 && time.since(launched).compareTo(stagger) >= 0) {
            launched = time.nanos();
            running++;
            time.at(launched, this::attempt);
        }
        return age.compareTo(VALID) < 0;
    }

    private void attempt() {
        try {
            ended(start.get());
        } catch (RuntimeException failed) {
            ended(Reply.fail(CacheEndpoint.said(failed)));
        }
    }

    private synchronized void ended(Reply reply) {
        running--;
        error = reply.error();
        if (reply.outcome() == Op.Outcome.OK) {
            succeeded = time.nanos();
        } else {
            failures++;
        }
    }

    private synchronized long failures() {
        return failures;
    }

    private synchronized Reply refusal() {
        return Reply.fail("not sent: no client can start from the Service: "
                + (error.isEmpty() ? "no response" : error.replaceFirst("^not sent: ", "")));
    }
}
