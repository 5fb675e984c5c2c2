package aeterna.chaos.check.cluster;

import aeterna.chaos.model.Entry;
import aeterna.chaos.model.Finding;
import aeterna.chaos.model.History;
import aeterna.chaos.model.Phase;
import aeterna.chaos.model.Promise;
import aeterna.chaos.model.Verdict;
import java.time.Duration;

/** Judges whether the NetworkPolicy admitted only the gateway before, during and after the fault. */
public record PolicyEnforced() implements Promise {
    /** kube-router, which k3s uses, leaves a new pod open until it has rewritten all rules of the node. */
    private static final Duration NEW_POD = Duration.ofSeconds(10);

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
                .toList();
        for (var look : admitted) {
            if (!look.probed().admittedBy().stream().allMatch(pod -> isNew(pod, look.at(), history))) {
                return Finding.of(this, Verdict.BROKEN, describe(look, history));
            }
        }
        if (admitted.isEmpty()) {
            return Finding.of(this, Verdict.HELD, "all connection attempts were refused: " + attempts);
        }
        var last = admitted.getLast();
        var excused = describe(last, history) + ", within " + NEW_POD.toSeconds() + " s of that pod becoming Ready";
        return looks.stream().noneMatch(look -> look.at() > last.at())
                ? Finding.of(this, Verdict.VOID, excused + ", and no later attempt was made")
                : Finding.of(
                        this,
                        Verdict.HELD,
                        "only new pods admitted connections: " + excused + "; attempts: " + attempts);
    }

    private static String describe(Entry.PolicyProbed look, History history) {
        return look.probed().who() + " was " + look.probed() + ", "
                + (look.at() < history.injectedAt().orElseThrow() ? "before the fault" : After.act(history, look.at()));
    }

    /** Whether the pod has just become Ready after its creation or a restart. One that only failed a probe has kept its rules. */
    private static boolean isNew(String name, long at, History history) {
        var states = history.all(Entry.PodSeen.class)
                .filter(seen -> seen.at() <= at && seen.pod().endsWith("/" + name))
                .toList();
        if (states.isEmpty()) {
            return false;
        }
        var now = states.getLast();
        var readySince = states.stream()
                .filter(seen -> seen.ready() && seen.uid().equals(now.uid()) && seen.restarts() == now.restarts())
                .mapToLong(Entry.PodSeen::at)
                .findFirst()
                .orElse(at);
        return readySince > history.injectedAt().orElseThrow() && at - readySince <= NEW_POD.toNanos();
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
