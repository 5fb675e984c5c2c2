package aeterna.chaos.probe;

import aeterna.chaos.client.Reply;
import aeterna.chaos.model.Entry;
import java.util.List;
import java.util.Objects;

/**
 * What a probe answers.
 *
 * @param process the process that answers: another one has forgotten all that was done before
 * @param now the probe's monotonic clock
 * @param reply how it went
 * @param entries what was asked for, by the probe's clock
 * @param over whether nothing follows
 * @param tries what came of connecting, in the order of what was asked for
 */
record ProbeAnswer(
        String process, long now, Reply reply, List<Entry> entries, boolean over, List<ConnectionAttempt> tries) {
    ProbeAnswer {
        // Images of earlier versions do not try.
        tries = List.copyOf(Objects.requireNonNullElse(tries, List.of()));
        entries = List.copyOf(entries);
    }
}
