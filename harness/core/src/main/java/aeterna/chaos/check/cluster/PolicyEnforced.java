package aeterna.chaos.check.cluster;

import aeterna.chaos.model.Entry;
import aeterna.chaos.model.Finding;
import aeterna.chaos.model.History;
import aeterna.chaos.model.Phase;
import aeterna.chaos.model.Promise;
import aeterna.chaos.model.Verdict;

/** Judges whether the NetworkPolicy admitted only the gateway before, during and after the fault. */
public record PolicyEnforced() implements Promise {
    @Override
    public String id() {
        return "networkPolicy";
    }

    @Override
    public Finding judge(History history) {
        var act = history.injectedAt();
        var healed = history.healedAt();
        var end = history.began(Phase.READ_BACK);
        if (act.isEmpty() || healed.isEmpty() || end.isEmpty()) {
            return Finding.of(this, Verdict.VOID, "no fault was injected and removed, or the run is incomplete");
        }
        var looks = history.all(Entry.PolicyProbed.class)
                .filter(look -> look.at() <= end.getAsLong())
                .toList();
        var before = looks.stream().filter(look -> look.at() < act.getAsLong()).count();
        var after =
                looks.stream().filter(look -> look.at() > healed.getAsLong()).count();
        var during = looks.size() - before - after;
        var attempts = before + " before, " + during + " during and " + after + " after the fault";
        if (before == 0 || during == 0 || after == 0) {
            return Finding.of(this, Verdict.VOID, "too few connection attempts: " + attempts);
        }
        var admitted = looks.stream()
                .filter(look -> !look.probed().admittedBy().isEmpty())
                .findFirst();
        return admitted.map(look -> Finding.of(
                        this,
                        Verdict.BROKEN,
                        look.probed().who() + " was " + look.probed() + ", "
                                + (look.at() < act.getAsLong() ? "before the fault" : After.act(history, look.at()))))
                .orElseGet(() -> Finding.of(this, Verdict.HELD, "all connection attempts were refused: " + attempts));
    }

    @Override
    public String toString() {
        return "nobody but the gateway is ever let in";
    }

    @Override
    public String label() {
        return "the NetworkPolicy admits only the gateway";
    }
}
