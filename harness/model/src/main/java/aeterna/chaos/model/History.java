package aeterna.chaos.model;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Everything recorded in one run, in order. Verdicts and reports are computed only from it.
 *
 * @param entries the entries, starting with {@link Entry.Began}
 */
public record History(List<Entry> entries) {
    /** @throws IllegalArgumentException unless the first entry is {@link Entry.Began} */
    public History {
        entries = entries instanceof StoredEntries ? entries : new LoadedEntries(entries);
        if (entries.isEmpty() || !(entries.get(0) instanceof Entry.Began)) {
            throw new IllegalArgumentException("a history must start with a Began entry");
        }
    }

    public Entry.Began began() {
        return (Entry.Began) entries.get(0);
    }

    /** The percentage to which the harness lowered this attempt's request rates; 100 if it did not. */
    public int fittedPercent() {
        return began().setting().conditions().fittedPercent();
    }

    /** All entries of a kind, in order. */
    public <E extends Entry> Stream<E> all(Class<E> kind) {
        var candidates =
                entries instanceof StoredEntries stored ? stored.having(kind) : ((LoadedEntries) entries).having(kind);
        return candidates.stream().filter(kind::isInstance).map(kind::cast);
    }

    /** The latest timestamp, also of a truncated history. */
    public long lastTimestamp() {
        return entries instanceof StoredEntries stored
                ? stored.lastTimestamp()
                : all(Entry.Timed.class).mapToLong(Entry::at).max().orElseThrow();
    }

    public <E extends Entry> Optional<E> first(Class<E> kind) {
        return all(kind).findFirst();
    }

    public <E extends Entry> Optional<E> last(Class<E> kind) {
        return all(kind).reduce((earlier, later) -> later);
    }

    /** The clients that promises cover: those outside all zones. */
    public List<Client> externalClients() {
        return clients().stream().filter(Client::outside).toList();
    }

    /** All clients, including those inside zones. */
    public List<Client> clients() {
        return all(Entry.ClientBegan.class).map(Entry.ClientBegan::client).toList();
    }

    /** The origin of the client that an entry names. The entries of a consumer and of a pod's old keys name the origin itself. */
    public Function<String, ClientOrigin> origins() {
        var origins = new ConcurrentHashMap<String, ClientOrigin>();
        for (var client : clients()) {
            origins.put(client.name(), client.origin());
            origins.putIfAbsent(client.origin().toString(), client.origin());
        }
        return name -> origins.computeIfAbsent(name, ClientOrigin::ofClient);
    }

    /** The endpoint of the client that an entry names. */
    public Function<String, String> endpoints() {
        return origins().andThen(ClientOrigin::endpoint);
    }

    /** The label of the client with that name. */
    public String clientLabel(String name) {
        return clients().stream()
                .filter(client -> client.name().equals(name))
                .map(Client::label)
                .findFirst()
                .orElseGet(() -> ClientOrigin.labelOfClient(name));
    }

    /** The label of the promise with that stored text. */
    public String promiseLabel(String text) {
        return all(Finding.class)
                .filter(finding -> finding.promise().equals(text))
                .map(Finding::label)
                .findFirst()
                .orElseGet(() -> PromiseLabels.of(text));
    }

    /** When a client was stopped early; empty if it ran to the end. */
    private OptionalLong ended(Client client) {
        return all(Entry.ClientEnded.class)
                .filter(ended -> ended.client().equals(client.name()))
                .mapToLong(Entry::at)
                .findFirst();
    }

    /** The end of a client's observation: when it was stopped, or when the read-back started. */
    public long judgedUntil(Client client) {
        return Math.min(
                began(Phase.READ_BACK).orElse(Long.MAX_VALUE), ended(client).orElse(Long.MAX_VALUE));
    }

    /** A client's requests in the order of their schedule, with {@linkplain AbsentReads absent keys} judged. */
    public List<Op> ops(Client client) {
        var ops = all(Op.class).filter(op -> op.client().equals(client.name()));
        return (client.kind() == Op.Kind.READ ? ops.map(AbsentReads.of(this)::judged) : ops)
                .sorted(Comparator.comparingLong(Op::scheduled))
                .toList();
    }

    /** The start of the injection. For a schedule, it includes the targets of all steps. */
    public Optional<Entry.Injecting> injection() {
        return first(Entry.Injecting.class)
                .map(injecting -> new Entry.Injecting(
                        injecting.at(),
                        all(StepEvent.StepBegan.class)
                                .map(StepEvent.StepBegan::planned)
                                .reduce(Injected::and)
                                .orElse(injecting.planned())));
    }

    /** Whether the fault was a schedule of which a step began. */
    public boolean scheduled() {
        return first(StepEvent.StepBegan.class).isPresent();
    }

    /** When a step's rollback was complete; empty if it has none, or was not rolled back. */
    public OptionalLong removed(StepEvent.StepBegan step) {
        return all(StepEvent.StepRemoved.class)
                .filter(removed -> removed.step() == step.step())
                .mapToLong(Entry::at)
                .findFirst();
    }

    /** When the injection started. */
    public OptionalLong injectedAt() {
        return timestampOf(Entry.Injecting.class);
    }

    /** When a phase started; empty if the run ended before it. */
    public OptionalLong began(Phase phase) {
        return all(Entry.PhaseBegan.class)
                .filter(began -> began.phase() == phase)
                .mapToLong(Entry::at)
                .findFirst();
    }

    /** When the rollback of the fault was complete; empty for a one-shot fault. */
    public OptionalLong healedAt() {
        return timestampOf(Entry.Healed.class);
    }

    /** Whether the fault deployed a release over its reference. */
    public boolean isUpgrade() {
        return first(ReleaseEvent.UpgradeBegan.class).isPresent();
    }

    /** Whether a release was deployed over its reference, and no rollback has begun. */
    public boolean runsRelease() {
        return isUpgrade() && first(ReleaseEvent.RollbackBegan.class).isEmpty();
    }

    /** Whether a finding says that data was lost. */
    public boolean lostData() {
        return all(Finding.class).anyMatch(Finding::lostData);
    }

    /** When the removal of a held fault began; empty for a one-shot fault. */
    public OptionalLong removalBegan() {
        var healed = healedAt();
        return healed.isEmpty() ? healed : OptionalLong.of(began(Phase.HEAL).orElse(healed.getAsLong()));
    }

    /** Why the run is VOID regardless of its promises; empty if it is not. */
    public Optional<String> voided() {
        return first(Entry.Voided.class).map(Entry.Voided::because);
    }

    /** The verdict; VOID if the history ends before it. */
    public Entry.Judged judged() {
        return last(Entry.Judged.class)
                .orElseGet(() -> new Entry.Judged(
                        entries.getLast().at(),
                        Verdict.VOID,
                        "the history ends before the verdict, in the phase: "
                                + last(Entry.PhaseBegan.class)
                                        .map(began -> began.phase().label())
                                        .orElse("none")));
    }

    /** Whether any promise was missed, even if the miss is excused or the run ended before it was judged. */
    public boolean missedLimit() {
        return all(Finding.class).anyMatch(Finding::missed)
                || first(RunEvent.RecoveryOverdue.class).isPresent();
    }

    /**
     * Whether this is a VOID that another attempt may replace: its cause does not depend on how the stack responded. Repeating any
     * other attempt would turn misses into passes.
     */
    public boolean repeatable() {
        var judged = judged();
        if (judged.verdict() != Verdict.VOID || missedLimit() || failedCheck()) {
            return false;
        }
        return switch (judged.reason()) {
            case FAULT_MISSED, PROBER_STALLED, INTERRUPTED, TESTBED_LOST, NONE -> true;
            default -> injectedAt().isEmpty();
        };
    }

    /** Whether this is a VOID that only the user can remove. Its own text says how, and a further attempt would end the same way. */
    public boolean needsCorrection() {
        return judged().reason() == Reason.REFUSED
                || (judged().reason() == Reason.CLIENT_FAILED
                        && all(LedgerEvent.ClientNoticed.class)
                                .anyMatch(notice -> notice.kind() == LedgerEvent.Notice.MISTAKE));
    }

    /** Whether the warm-up left too little CPU, and the runner responded in that way. */
    public boolean metShortageWith(RunEvent.ShortageResponse response) {
        return all(RunEvent.CpuShortage.class).anyMatch(shortage -> shortage.response() == response);
    }

    /** Whether a custom check failed between the fault and the end of the experiment's validity. */
    private boolean failedCheck() {
        var from = injectedAt().orElse(Long.MAX_VALUE);
        var until = timestampOf(Entry.Voided.class).orElse(Long.MAX_VALUE);
        return all(RunEvent.CheckEvaluated.class)
                .anyMatch(result -> result.verdict() == Verdict.BROKEN && result.at() > from && result.began() < until);
    }

    private OptionalLong timestampOf(Class<? extends Entry> kind) {
        return first(kind).map(Entry::at).map(OptionalLong::of).orElseGet(OptionalLong::empty);
    }
}
