package aeterna.chaos.check;

import aeterna.chaos.model.Client;
import aeterna.chaos.model.Disconnect;
import aeterna.chaos.model.Finding;
import aeterna.chaos.model.History;
import aeterna.chaos.model.Op;
import aeterna.chaos.model.Promise;
import aeterna.chaos.model.Reason;
import aeterna.chaos.model.Remark;
import aeterna.chaos.model.Verdict;
import java.util.Comparator;
import java.util.List;

/** Limits how often a client loses its held connection. Of several probes, the worst decides. */
record DisconnectsAtMost(String client, int most) implements Promise {
    @Override
    public String id() {
        return "disconnects." + client;
    }

    @Override
    public Finding judge(History history) {
        return ClientCoverage.gap(this, history, this::holdsConnection).orElseGet(() -> measure(history));
    }

    private boolean holdsConnection(Client stream) {
        return stream.origin().belongsTo(client)
                && stream.connection() == Op.Connection.REUSED
                && stream.reportsDisconnects();
    }

    private Finding measure(History history) {
        var certain = worst(history, false);
        var because = "disconnects of " + client + ": " + certain.size() + " (limit " + most + ")";
        var finding = Finding.of(this, certain.size() > most ? Verdict.BROKEN : Verdict.HELD, because)
                .asStandalone()
                .whenBroken(Reason.ERRORS)
                .with(certain.stream()
                        .limit(1)
                        .map(op -> Remark.essential("first " + op.error()))
                        .toList());
        return finding.verdict() == Verdict.HELD && worst(history, true).size() > most
                ? finding.voidedBy(Reason.PROBER_STALLED, "more disconnects followed a stall of the load generator")
                : finding;
    }

    private List<Op> worst(History history, boolean withStalls) {
        return Outages.each(history).stream()
                .filter(requests -> holdsConnection(requests.client()))
                .map(requests -> requests.observed().stream()
                        .filter(op -> Disconnect.CLOSED.reportedBy(op)
                                || (Disconnect.SILENT.reportedBy(op) && (withStalls || !afterStall(requests, op))))
                        .toList())
                .max(Comparator.comparingInt(List::size))
                .orElseThrow();
    }

    /** A load generator that stalls hears nothing. One request that failed without a stall shows real silence. */
    private static boolean afterStall(Outages requests, Op report) {
        var deadline = requests.client().deadline().toNanos();
        var from = report.scheduled() - requests.client().spacing().toNanos() - deadline;
        var timedOut = requests.observed().stream()
                .filter(op -> !op.ok()
                        && op.scheduled() < report.scheduled()
                        && op.ended() >= from
                        && op.ended() - op.scheduled() >= deadline)
                .toList();
        return !timedOut.isEmpty() && timedOut.stream().noneMatch(requests::failed);
    }

    @Override
    public String toString() {
        return client + ": at most " + most + (most == 1 ? " disconnect" : " disconnects");
    }
}
