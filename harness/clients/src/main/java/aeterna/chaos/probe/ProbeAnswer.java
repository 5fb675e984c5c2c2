package aeterna.chaos.probe;

import aeterna.chaos.client.Reply;
import aeterna.chaos.model.Entry;
import java.util.List;

/**
 * A probe pod's response.
 *
 * @param process identifies the process; a change means that it restarted and lost its state
 * @param now the pod's monotonic clock
 * @param entries the requested entries, on the pod's clock
 * @param over whether these are the last entries
 * @param tries the results of connection attempts, in request order
 */
record ProbeAnswer(
        String process, long now, Reply reply, List<Entry> entries, boolean over, List<ConnectionAttempt> tries) {
    ProbeAnswer {
        tries = List.copyOf(tries);
        entries = List.copyOf(entries);
    }
}
