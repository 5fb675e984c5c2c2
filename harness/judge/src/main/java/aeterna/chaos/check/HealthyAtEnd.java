package aeterna.chaos.check;

import aeterna.chaos.model.Entry;
import aeterna.chaos.model.Finding;
import aeterna.chaos.model.History;
import aeterna.chaos.model.Phase;
import aeterna.chaos.model.Promise;
import aeterna.chaos.model.Reason;
import aeterna.chaos.model.Verdict;
import java.util.List;
import java.util.Optional;

/**
 * Judges the state in which the observation ended.
 *
 * @param checks whether the health checks are judged
 * @param clients whether the clients' last window is judged
 */
record HealthyAtEnd(boolean checks, boolean clients) implements Promise {

    @Override
    public String id() {
        return "healthyAtEnd";
    }

    @Override
    public Finding judge(History history) {
        return ServedTime.judged(history, all -> judge(history, all));
    }

    private Finding judge(History history, List<ServedTime> all) {
        return failingClient(history, all)
                .or(() -> LoginOutages.failingAtEnd(history).filter(any -> clients))
                .or(() -> failingCheck(history))
                .map(because -> Finding.of(this, Verdict.BROKEN, because).withReason(Reason.UNHEALTHY))
                .orElseGet(
                        () -> Finding.of(this, Verdict.HELD, "the clients were served and the health checks passed"));
    }

    private Optional<String> failingClient(History history, List<ServedTime> all) {
        var end = history.began(Phase.READ_BACK).orElseThrow();
        return all.stream()
                .filter(served -> clients && served.requests().judgedUntil() == end)
                .flatMap(served -> served.unfinished().stream())
                .map(ServedTime.Unserved::outage)
                .findFirst()
                .map(outage ->
                        ClientSymptom.withLength(history, outage) + ", and had not recovered when the clients stopped");
    }

    /** After a relapse, one passing check is not enough: a pod in a crash loop is briefly Ready. */
    private Optional<String> failingCheck(History history) {
        var end = history.began(Phase.READ_BACK).orElseThrow();
        var recovered = history.first(Entry.Redundant.class).map(Entry::at).orElse(Long.MAX_VALUE);
        var since = Math.max(recovered, end - history.began().judging().quiet().toNanos());
        return history.last(Entry.Looked.class)
                .filter(look -> !look.steady())
                .or(() -> history.all(Entry.Looked.class)
                        .filter(look -> !look.steady() && look.began() > since && look.at() <= end)
                        .findFirst())
                .filter(look -> checks)
                .map(ClientSymptom::of);
    }

    @Override
    public String toString() {
        return "healthy at the end";
    }
}
