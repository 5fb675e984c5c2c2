package aeterna.chaos.check;

import aeterna.chaos.model.Finding;
import aeterna.chaos.model.History;
import aeterna.chaos.model.Problem;
import aeterna.chaos.model.Promise;
import aeterna.chaos.model.PromiseIds;
import aeterna.chaos.model.Reason;
import aeterna.chaos.model.Verdict;
import java.util.function.Function;

/** A promise that a user's function judges. Its finding is stored in the history, so reports and the gate do not need the function. */
record CustomPromise(String id, String text, boolean safety, Function<HistoryView, Assessment> checker)
        implements Promise {
    CustomPromise {
        if (!id.matches("[a-z][A-Za-z0-9-]*(\\.[A-Za-z0-9-]+)*") || text.isBlank()) {
            throw new Problem(
                    "the promise '" + id + "' has an invalid id or no text",
                    "Use an id such as queueDepth or queueDepth.orders, and state the promise in its text.");
        }
        // A declared promise takes the place of the implicit check with its id.
        if (PromiseCatalog.builtInIds().anyMatch(name -> PromiseIds.covers(name, id))) {
            throw new Problem("the id '" + id + "' belongs to a built-in promise", "Choose another id.");
        }
    }

    @Override
    public Finding judge(History history) {
        var view = new HistoryView(this, history, false);
        var finding = view.judgedBy(checker);
        if (finding.verdict() != Verdict.VOID
                && view.stalled()
                && new HistoryView(this, history, true).judgedBy(checker).verdict() != finding.verdict()) {
            return finding.voidedBy(Reason.PROBER_STALLED, "more requests failed while the load generator stalled");
        }
        return finding;
    }

    @Override
    public String toString() {
        return text;
    }
}
