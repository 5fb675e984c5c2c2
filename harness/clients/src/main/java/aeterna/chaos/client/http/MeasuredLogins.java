package aeterna.chaos.client.http;

import aeterna.chaos.client.ClientNotices;
import aeterna.chaos.model.LedgerEvent.Notice;
import aeterna.chaos.model.Op;
import aeterna.chaos.time.Timekeeper;
import java.time.Duration;
import org.apache.commons.lang3.ObjectUtils;

/** Logs in now and then, because the client's own session keeps working when nobody else can get one. */
final class MeasuredLogins {
    private static final Duration TICK = Duration.ofMillis(500);

    /** The delay of the first login, and of the first retry. Each further retry waits twice as long. */
    private static final Duration SOON = Duration.ofSeconds(2);

    private final HttpUser user;
    private final Duration interval;
    private final Timekeeper time;
    private final ClientNotices notices;
    private Duration retry = SOON;
    private long due;

    private MeasuredLogins(HttpUser user, Duration interval, Timekeeper time, ClientNotices notices) {
        this.user = user;
        this.interval = interval;
        this.time = time;
        this.notices = notices;
    }

    public static Timekeeper.Repeating start(HttpUser user, Duration interval, Timekeeper time, ClientNotices notices) {
        return time.every(SOON, TICK, new MeasuredLogins(user, interval, time, notices)::tick);
    }

    /** During an outage, a login would show nothing new, and would use up the server's rate limit. */
    private void tick() {
        if (time.nanos() < due || user.failedWithin(TICK)) {
            return;
        }
        var visit = user.visit();
        var pause = interval;
        if (visit.reply().outcome() == Op.Outcome.OK) {
            notices.notice(Notice.LOGIN_SUCCEEDED, "");
            retry = SOON;
        } else if (visit.lastAnswer().rateLimited()) {
            notices.notice(Notice.LOGIN_RATE_LIMITED, visit.reply().error());
            pause = interval.multipliedBy(2);
        } else {
            notices.notice(Notice.LOGIN_FAILED, visit.reply().error());
            pause = ObjectUtils.min(retry, interval);
            retry = pause.multipliedBy(2);
        }
        due = time.nanos() + pause.toNanos();
    }
}
