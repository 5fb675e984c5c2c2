package aeterna.chaos.report;

import aeterna.chaos.model.BlastRadius;
import aeterna.chaos.model.Client;
import aeterna.chaos.model.Entry;
import aeterna.chaos.model.Expectation;
import aeterna.chaos.model.Finding;
import aeterna.chaos.model.Floor;
import aeterna.chaos.model.History;
import aeterna.chaos.model.Hold;
import aeterna.chaos.model.Injected;
import aeterna.chaos.model.Observation;
import aeterna.chaos.model.Observation.Extent;
import aeterna.chaos.model.Op;
import aeterna.chaos.model.Phase;
import aeterna.chaos.model.Promise;
import aeterna.chaos.model.Setting;
import aeterna.chaos.model.Trial;
import aeterna.chaos.model.Undo;
import aeterna.chaos.model.Verdict;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.TreeSet;

/** One experiment's history as it could have been, written step by step; the verdicts come from the real checkers. */
public final class SampleHistory {
    private final List<Entry> entries = new ArrayList<>();
    private final Random random = new Random(7);
    private final List<Promise> promises;

    public SampleHistory(Promise... promises) {
        this.promises = List.of(promises);
    }

    private static long millis(long millis) {
        return millis * 1_000_000;
    }

    public void begin(String scenario, String hypothesis, String fault, Hold hold, Expectation expected) {
        var flavours =
                new TreeMap<>(Map.of("postgres", "offline", "api", "offline", "pooler", "offline", "node", "real"));
        entries.add(new Entry.Began(
                0,
                Instant.parse("2026-11-24T16:20:00Z"),
                new Setting(
                        SampleRun.RUN,
                        scenario,
                        Trial.ONLY,
                        42,
                        "k3s",
                        "three-zones",
                        "recommended",
                        flavours,
                        expected,
                        List.of("3.3 Failover Behavior: A standby is promoted by itself within 30 s.")),
                hypothesis,
                fault,
                hold,
                promises.stream().map(Promise::toString).toList()));
    }

    public void before() {
        phase(1, Phase.HEAL_LEFTOVERS);
        phase(400, Phase.STEADY);
        entries.add(new Entry.Looked(millis(500), millis(700), "steady", true, ""));
        phase(800, Phase.FLOOR);
        entries.add(new Entry.FloorComputed(
                millis(900),
                new Floor(List.of(
                        new Floor.Part("patroni ttl 20 s less one loop_wait of 5 s", Duration.ofSeconds(15))))));
        phase(1_000, Phase.WARM_UP);
        entries.addAll(SamplePods.before(millis(1_500)));
    }

    public long act(long at, BlastRadius blastRadius, List<Undo> undo, Duration held, Duration dark) {
        phase(at - 100, Phase.INJECT);
        entries.add(new Entry.Injecting(millis(at), new Injected(blastRadius, undo)));
        entries.add(new Entry.InjectionDone(millis(at + 140)));
        phase(at + 141, Phase.WITNESS);
        entries.add(new Entry.Sighted(
                millis(at + 400),
                millis(at + 600),
                new Observation(Extent.LANDED, "uid of aeterna/aeterna-postgres-1 changed from 1f0c… to 8a77…")));
        phase(at + 601, Phase.HOLD);
        entries.addAll(SamplePods.struck(millis(at), blastRadius, held, dark));
        entries.add(new Entry.Observed(
                millis(at + Math.max(2_700, dark.toMillis() * 8 / 10)),
                "event",
                "aeterna-postgres",
                "leader is now aeterna-postgres-2, timeline 2"));
        entries.add(new Entry.Observed(
                millis(at + 900), "event", "aeterna/aeterna-postgres-1", "Killing: Stopping container postgres"));
        return millis(at);
    }

    public void after(long act, long served, long redundant, long end) {
        var at = act / 1_000_000;
        entries.add(new Entry.Served(millis(at + served)));
        phase(at + Math.min(served + 100, 75_000), Phase.HEAL);
        phase(at + served + 200, Phase.REDUNDANT);
        var from = history().healedAt().orElse(act) / 1_000_000;
        entries.add(new Entry.Looked(
                millis(from + 50),
                millis(from + 240),
                "standbys streaming: 2",
                false,
                "1 of 2 stream: aeterna-postgres-3"));
        entries.add(new Entry.Looked(
                millis(from + redundant - 1_900),
                millis(from + redundant - 1_800),
                "standbys streaming: 2",
                false,
                "1 of 2 stream"));
        entries.add(new Entry.Looked(millis(from + redundant - 500), millis(from + redundant), "steady", true, ""));
        entries.add(new Entry.Redundant(millis(from + redundant)));
        phase(from + redundant + 1, Phase.LINGER);
        phase(at + end, Phase.READ_BACK);
        phase(at + end + 700, Phase.EVIDENCE);
        entries.add(new Entry.Trouble(millis(at + end + 900), "logs of opal", "no answer within 10 s"));
        phase(at + end + 12_000, Phase.JUDGE);
    }

    /** Open-loop clients, one after the other; those on reused connections stay dark a little longer. */
    public void clients(long spacing, List<String> names, long from, long end, long act, Duration dark, int lost) {
        var longest = dark.toMillis();
        var at = act / 1_000_000;
        var number = 0;
        for (var name : names) {
            var kind = name.contains("read") ? Op.Kind.READ : Op.Kind.WRITE;
            var connection = name.contains("new") ? Op.Connection.NEW : Op.Connection.REUSED;
            var client = new Client(name, kind, connection, Duration.ofMillis(spacing), Duration.ofSeconds(2), 20);
            entries.add(new Entry.ClientBegan(millis(from + number), client));
            var length =
                    number == names.size() - 1 ? longest : Math.max(0, longest - 300L * (names.size() - 1 - number));
            Map<String, Integer> copies = new HashMap<>();
            for (var scheduled = from + number; scheduled < at + end; scheduled += spacing) {
                var op = op(client, scheduled, at, at + length, number);
                entries.add(op);
                if (op.acknowledged()) {
                    copies.put(op.key(), 1);
                }
            }
            if (kind == Op.Kind.WRITE) {
                var missing = lost;
                for (var key : new TreeSet<>(copies.keySet())) {
                    if (number == 0 && missing-- > 0) {
                        copies.remove(key);
                    }
                }
                entries.add(Entry.ReadBack.of(millis(at + end + 500), name, "through the API", true, copies));
            }
            number++;
        }
    }

    private Op op(Client client, long scheduled, long dark, long light, int number) {
        var key = "w" + number + "-" + scheduled;
        var sent = millis(scheduled) + random.nextInt(1_500_000);
        if (scheduled >= dark && scheduled < light) {
            var nth = (scheduled - dark) / client.spacing().toMillis();
            var outcome = client.connection() == Op.Connection.NEW
                    ? Op.Outcome.FAIL
                    : nth % 9 == 8 ? Op.Outcome.SHED : Op.Outcome.UNKNOWN;
            var took = outcome == Op.Outcome.UNKNOWN ? 2_000_000_000L : outcome == Op.Outcome.FAIL ? 3_000_000L : 0;
            var error = switch (outcome) {
                case FAIL -> "connection refused";
                case UNKNOWN -> "no answer within 2 s";
                default -> "no room for one more in flight";
            };
            return new Op(
                    client.name(),
                    client.kind(),
                    client.connection(),
                    millis(scheduled),
                    sent,
                    sent + took,
                    outcome,
                    key,
                    error,
                    "",
                    0);
        }
        var latency = 3_000_000L + (long) (2_500_000 * -Math.log(1 - random.nextDouble()));
        var promoted = scheduled >= dark;
        return new Op(
                client.name(),
                client.kind(),
                client.connection(),
                millis(scheduled),
                sent,
                sent + latency,
                Op.Outcome.OK,
                key,
                "",
                promoted ? "aeterna-postgres-2" : "aeterna-postgres-1",
                promoted ? 2 : 1);
    }

    public void healed(long at) {
        entries.add(new Entry.Healed(at));
    }

    private void phase(long at, Phase phase) {
        entries.add(new Entry.PhaseBegan(millis(at), phase));
    }

    private void sort() {
        entries.subList(1, entries.size()).sort(Comparator.comparingLong(Entry::at));
    }

    private History history() {
        return new History(entries);
    }

    void add(Entry entry) {
        entries.add(entry);
    }

    /** VOID, five minutes after the act: the witness saw nothing but that. */
    History neverLanded(long act, String seen) {
        var because = "the fault did not land: NOTHING: " + seen;
        var given = act + millis(300_000);
        entries.removeIf(Entry.Sighted.class::isInstance);
        entries.add(new Entry.Sighted(act, given, new Observation(Extent.NOTHING, seen)));
        entries.add(new Entry.Voided(given, because));
        sort();
        promises.forEach(promise -> entries.add(Finding.of(promise, Verdict.VOID, "not judged: " + seen)));
        entries.add(new Entry.Judged(given + millis(100), Verdict.VOID, because));
        return history();
    }

    public History judge() {
        sort();
        var history = history();
        var findings = promises.stream().map(promise -> promise.judge(history)).toList();
        entries.addAll(findings);
        var broken = findings.stream()
                .filter(finding -> finding.verdict() != Verdict.HELD)
                .toList();
        entries.add(new Entry.Judged(
                entries.stream()
                                .filter(entry -> !(entry instanceof Finding))
                                .mapToLong(Entry::at)
                                .max()
                                .orElseThrow()
                        + 1,
                broken.isEmpty() ? Verdict.HELD : Verdict.BROKEN,
                broken.stream()
                        .map(finding -> finding.promise() + ": " + finding.because())
                        .reduce((one, other) -> one + "; " + other)
                        .orElse("every promise was kept")));
        return history();
    }
}
