package aeterna.chaos.check;

import aeterna.chaos.model.Client;
import java.time.Duration;

/**
 * The sum of one client's outages during the observation.
 *
 * @param unseen how much more it can have been while the prober stalled
 */
record ClientDowntime(Client client, Duration measured, Duration unseen) {
    static ClientDowntime of(Outages requests) {
        var measured = Duration.ZERO;
        var unseen = Duration.ZERO;
        for (var outage : requests.unbroken()) {
            measured = measured.plus(outage.stalled() ? outage.atLeast() : outage.measured());
            unseen = outage.stalled() ? unseen.plus(outage.atMost().minus(outage.atLeast())) : unseen;
        }
        return new ClientDowntime(requests.client(), measured, unseen);
    }
}
