package aeterna.chaos.check;

import aeterna.chaos.model.Client;
import aeterna.chaos.model.Words;
import java.time.Duration;
import java.util.Optional;

/** What a client's request rate allows to be judged. */
final class RequestRate {
    private RequestRate() {}

    /** Why the client cannot measure an outage of that length, and the fix; empty if it can. */
    static Optional<String> tooLowFor(Duration outage, Client client) {
        var longest = outage.dividedBy(2);
        return client.spacing().compareTo(longest) <= 0 || outage.isZero()
                ? Optional.empty()
                : Optional.of(sends(client) + ", too few to measure " + Words.of(outage) + ". Send one every "
                        + Words.of(longest) + " or less, or raise the limit");
    }

    /** Why the client cannot send that many requests in the time available, and the fix; empty if it can. */
    static Optional<String> tooLowFor(long requests, Duration available, Client client) {
        return client.spacing().multipliedBy(requests).compareTo(available) <= 0
                ? Optional.empty()
                : Optional.of(sends(client) + ", and " + requests + " are needed within " + Words.of(available)
                        + ". Send one every " + Words.of(available.dividedBy(requests))
                        + " or less, or observe for longer");
    }

    private static String sends(Client client) {
        return client + " sends a request every " + Words.of(client.spacing());
    }
}
