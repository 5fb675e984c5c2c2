package aeterna.chaos.client.http;

import aeterna.chaos.client.KeyLookup;
import aeterna.chaos.client.Placeholder;
import aeterna.chaos.client.RateLimitedException;
import aeterna.chaos.client.Reply;
import aeterna.chaos.client.SavedValues;
import aeterna.chaos.client.http.UsualAnswers.AnswerKind;
import aeterna.chaos.model.LedgerEvent;
import aeterna.chaos.model.Op;
import aeterna.chaos.model.Words;
import aeterna.chaos.time.Timekeeper;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/** Reads single records over HTTP, and decides what each response means. Thread-safe. */
final class HttpRecords {
    /** The pause before a second attempt to read a new record. */
    private static final Duration REPLICATION = Duration.ofSeconds(2);

    private final HttpPlan plan;
    private final HttpPlan.RecordRead read;
    private final RecordMatcher matcher;
    private final UsualAnswers usual;
    private final Duration timeout;
    private final Timekeeper time;
    private final AssignedIds ids;
    private final RecordFields fields;
    private final boolean bySavedValue;

    /** A record that differs then lacks one of its requests, which is lag or a loss and no corruption. */
    private final boolean writtenInSteps;

    private final ListPages pages = new ListPages();
    private final NavigableSet<String> sent = new ConcurrentSkipListSet<>();
    private final Set<String> unacknowledged = ConcurrentHashMap.newKeySet();

    /** Learned while the service is healthy: from a proof or, without one, from the first read. */
    private volatile Optional<HttpAnswers> answers = Optional.empty();

    private volatile Set<String> traitsOfNotFound = Set.of();
    private volatile RecordChanges changes;

    /** Sends the read over some connection. */
    public interface RecordSource {
        HttpConversation read(String key, Map<String, String> saved, Duration within);
    }

    /**
     * The definite answer for a key.
     *
     * @param text empty for 404 and 410
     * @param change how the record differs from what it should be
     */
    record FetchedRecord(Optional<String> text, HttpAnswer answer, Optional<RecordChanges.FieldChange> change) {
        FetchedRecord(Optional<String> text, HttpAnswer answer) {
            this(text, answer, Optional.empty());
        }

        boolean damaged() {
            return change.isPresent();
        }
    }

    /** The read of a record got an error, or no answer. */
    static final class FailedReadException extends IOException {
        private static final long serialVersionUID = 1L;

        FailedReadException(String message) {
            super(message);
        }
    }

    public HttpRecords(HttpPlan plan, UsualAnswers usual, SavedValues saved, Duration timeout, Timekeeper time) {
        this.time = time;
        this.plan = plan;
        this.usual = usual;
        this.timeout = timeout;
        read = plan.read().orElseThrow();
        ids = new AssignedIds(plan, saved);
        fields = new RecordFields(plan);
        changes = new RecordChanges(fields, time);
        bySavedValue = plan.readsBySavedValue();
        writtenInSteps = plan.write().stream().filter(step -> !step.safe()).count() > 1;
        matcher = new RecordMatcher(plan);
    }

    RecordMatcher matcher() {
        return matcher;
    }

    public SavedValues saved() {
        return ids.saved();
    }

    /** A page that is read by its id may mention its record any number of times, as in a list of recent ones. */
    boolean showsCopies() {
        return !bySavedValue;
    }

    public void endBaseline() {
        var unchecked = changes.endBaseline();
        if (!unchecked.isEmpty()) {
            usual.notice(
                    LedgerEvent.Notice.FIELDS_NOT_COMPARED,
                    "does not compare the fields that changed before the fault: " + Words.first(5, unchecked));
        }
        if (bySavedValue
                && read.stored().isPresent()
                && sent.stream().anyMatch(key -> ids.successor(key).isPresent())) {
            usual.notice(
                    LedgerEvent.Notice.MISTAKE,
                    plan.named("write")
                            + " saves the same value for several records, so 'stored' cannot tell them apart. Save the record's id");
        }
    }

    /** The next experiment may run against another version, so it learns again. */
    public void endExperiment() {
        changes = new RecordChanges(fields, time);
    }

    public void sent(String key) {
        unacknowledged.add(key);
        sent.add(key);
    }

    public void acknowledged(String key, Map<String, String> values) {
        ids.add(key, values);
        unacknowledged.remove(key);
    }

    /** Keeps how a record reads after its write. The read is in the background, so it does not add to the write's latency. */
    public void track(RecordSource source, String key, Duration within) {
        var current = changes;
        current.acknowledged(key);
        BooleanSupplier lags = () -> current.needsFirstReading(key)
                && current.equals(changes)
                && read(source, key, within).readResult() == Op.ReadResult.ABSENT;
        if (current.needsFirstReading(key)) {
            time.at(time.nanos(), () -> {
                if (lags.getAsBoolean()) {
                    time.at(time.nanos() + REPLICATION.toNanos(), () -> {
                        var _ = lags.getAsBoolean();
                    });
                }
            });
        }
    }

    /** The sent keys with this prefix that can be asked for, in their order. */
    List<String> readableKeys(String prefix) {
        return sent.subSet(prefix, true, prefix + Character.MAX_VALUE, true).stream()
                .filter(this::readable)
                .toList();
    }

    /** False if the read needs a value from a response that never came. */
    public boolean readable(String key) {
        return ids.known(key);
    }

    void forget(String prefix) {
        ids.forget(prefix);
        sent.removeIf(key -> key.startsWith(prefix));
        unacknowledged.removeIf(key -> key.startsWith(prefix));
    }

    /** Reads a {@linkplain #readable readable} key as a client's request. */
    public Reply read(RecordSource source, String key, Duration within) {
        var asked = source.read(key, ids.of(key), within);
        var answer = asked.lastAnswer();
        if (asked.reply().outcome() != Op.Outcome.OK) {
            return asked.notFound() ? Reply.found(false) : asked.reply();
        }
        if (idReused(key, answer)) {
            return Reply.found(false);
        }
        var text = textOf(answer, key);
        if (answers.isEmpty()) {
            try {
                learn(KeyLookup.neverWritten(key), unwritten(source, KeyLookup.neverWritten(key), key), "");
            } catch (IOException unread) {
                return Reply.fail(String.valueOf(unread.getMessage()));
            }
        }
        var reply = answers.orElseThrow().reply(key, answer.status(), text, sent);
        if (reply.readResult() == Op.ReadResult.FOUND) {
            return found(asked, key);
        }
        if (reply.readResult() == Op.ReadResult.ABSENT) {
            // The read-back needs to know how the list has changed over time.
            var _ = fullPage(answer, usual.inBaseline());
            return strangeAbsence(asked).map(Reply::fail).orElse(reply);
        }
        return reply.withError(asked.redacted(reply.error()));
    }

    /** Only the read-back judges the fields that the server added: until then, it is open whether they change by themselves. */
    private Reply found(HttpConversation asked, String key) {
        var json = asked.lastAnswer().json();
        if (usual.inBaseline()) {
            var _ = changedShape(AnswerKind.RECORD, AnswerTraits.withKeys(asked.lastAnswer(), json), asked);
        }
        return changedFormat(asked, json)
                .map(Reply::fail)
                .or(() -> change(asked, key, json)
                        .filter(change -> change.field().written())
                        .map(change -> {
                            report(change, asked);
                            return writtenInSteps || (change.moving() && change.recent())
                                    ? Reply.found(false)
                                    : Reply.fail("expected the field '"
                                            + change.field().path() + "' as it was written, got "
                                            + asked.lastAnswer().brief());
                        }))
                .orElse(Reply.found(true));
    }

    /** A database that loses its newest rows assigns their ids again. The earlier record is then lost, and not mixed up. */
    private boolean idReused(String key, HttpAnswer answer) {
        if (!bySavedValue || (read.stored().isEmpty() && matcher.occurrences(answer.body(), key) > 0)) {
            return false;
        }
        var reused = read.stored().isPresent()
                ? ids.successor(key).isPresent()
                : answers.filter(HttpAnswers::lists).isEmpty()
                        && Stream.concat(
                                        unacknowledged.stream(),
                                        Stream.of(key).flatMap(own -> ids.successor(own).stream()))
                                .anyMatch(other -> matcher.occurrences(answer.body(), other) > 0);
        if (reused) {
            usual.notice(LedgerEvent.Notice.IDS_REUSED, "saw the ids of lost records assigned to new ones");
        }
        return reused;
    }

    /** Reads a key for the ledger. */
    FetchedRecord fetch(RecordSource source, String key) throws IOException {
        // A write without an acknowledgement may have stopped halfway.
        return fetch(source, key, !unacknowledged.contains(key));
    }

    /** Reads a key for a health check, which cannot wait until the record's fields have settled. */
    FetchedRecord fetchUncompared(RecordSource source, String key) throws IOException {
        return fetch(source, key, false);
    }

    /** Called for each record of the read-back, because earlier readings may still show where jobs end. */
    void noticeUncertainState() {
        changes.ambiguity().ifPresent(states -> usual.notice(LedgerEvent.Notice.FINAL_STATE_UNCERTAIN, states));
    }

    /** A maintenance page says nothing about the record, so it is an error. */
    private FetchedRecord fetch(RecordSource source, String key, boolean compared) throws IOException {
        if (!readable(key)) {
            throw new IOException("the values that the write of " + key + " saved are no longer known");
        }
        var asked = source.read(key, ids.of(key), timeout);
        var fetched = definite(asked, key);
        if (fetched.text().isEmpty() || answers.isEmpty()) {
            return fetched;
        }
        var text = fetched.text().get();
        var known = answers.get();
        var lost = new FetchedRecord(Optional.empty(), HttpAnswer.NONE);
        if (idReused(key, fetched.answer())) {
            return lost;
        }
        if (matcher.occurrences(text, key) > known.echoes()) {
            var json = fetched.answer().json();
            var error = usual.inBaseline() ? Optional.<String>empty() : changedFormat(asked, json);
            if (error.isPresent()) {
                throw new IOException(error.get());
            }
            var change = change(asked, key, json).filter(any -> compared);
            change.ifPresent(found -> report(found, asked));
            return change.isPresent() && writtenInSteps
                    ? lost
                    : new FetchedRecord(fetched.text(), fetched.answer(), change);
        }
        if (bySavedValue && matcher.otherRecord(text, key, sent).isPresent()) {
            return fetched;
        }
        // A damaged record differs from such a page in that a key that was never written still has none.
        if (strangeAbsence(asked).isPresent()
                || (known.noRecord(key, text)
                        && (known.unexpectedPage(text)
                                || unwritten(source, KeyLookup.neverWritten(key), key)
                                        .text()
                                        .isPresent()))) {
            throw new IOException("no record in " + asked.quoted());
        }
        return fetched;
    }

    /** Throws if an acknowledged key may be missing only because the response is one page of a longer list. */
    void requireWholeList(String missing, FetchedRecord fetched) throws IOException {
        var page = unacknowledged.contains(missing) ? OptionalInt.empty() : fullPage(fetched.answer(), false);
        if (page.isPresent()) {
            var mistake = plan.named("read") + " returns a page of " + page.getAsInt()
                    + " records, so it cannot find the others. "
                    + "Save the id that the write returns, and read that record";
            usual.notice(LedgerEvent.Notice.MISTAKE, mistake);
            throw new IOException(mistake);
        }
    }

    private OptionalInt fullPage(HttpAnswer answer, boolean beforeFault) {
        return read.expires() || answers.filter(known -> !known.lists()).isPresent()
                ? OptionalInt.empty()
                : pages.fullPage(answer, matcher.proofs(answer.body()), beforeFault);
    }

    /**
     * The answer for a key that was never written. A saved value that contains the key, such as a slug, is changed to match.
     *
     * @param like a key that was written
     */
    FetchedRecord unwritten(RecordSource source, String key, String like) throws IOException {
        var values = ids.of(like);
        for (var form : Placeholder.values()) {
            values.replaceAll((name, value) -> value.replace(form.of(like), form.of(key)));
        }
        // An id that the server assigns cannot be made up. Such a read does not send the key, so nothing can echo it.
        if (!values.isEmpty()
                && values.equals(ids.of(like))
                && Placeholder.in(read.request().templates()).isEmpty()) {
            return new FetchedRecord(Optional.of(""), HttpAnswer.NONE);
        }
        return definite(source.read(key, values, timeout), key);
    }

    /** @param nearby a response in which a search or a range scan would return a record that was not asked for */
    synchronized void learn(String neverWritten, FetchedRecord absent, String nearby) {
        var lists = answers.filter(HttpAnswers::lists).isPresent()
                || matcher.otherRecord(nearby, neverWritten, sent).isPresent();
        answers = Optional.of(HttpAnswers.of(matcher, neverWritten, absent.text(), sent, lists));
        if (!absent.answer().equals(HttpAnswer.NONE)) {
            traitsOfNotFound =
                    AnswerTraits.withKeys(absent.answer(), absent.answer().json());
        }
    }

    /** Why the read of a stored key cannot be used as the stack file has it. */
    public Optional<String> mistake(RecordSource source, String written) throws IOException {
        var unknown = read.ignored().isEmpty()
                ? List.<String>of()
                : fields.ignoredInVain(fetch(source, written).answer());
        if (!unknown.isEmpty()) {
            return Optional.of(
                    plan.named("ignore") + " has '" + unknown.get(0) + "', but a new record has no field of that name");
        }
        var missing = ids.unused(written)
                .filter(any -> bySavedValue)
                .map(values -> source.read(KeyLookup.neverWritten(written), values, timeout))
                .filter(asked -> !asked.notFound());
        if (missing.isEmpty()) {
            return Optional.empty();
        }
        var answer = missing.get().lastAnswer();
        var succeeded = missing.get().reply().outcome() == Op.Outcome.OK;
        if (succeeded) {
            traitsOfNotFound = AnswerTraits.withKeys(answer, answer.json());
        }
        // Another error may only mean that the id is malformed.
        return answer.status() >= 500
                        || (succeeded
                                && read.stored().filter(answer.body()::contains).isPresent())
                ? Optional.of(plan.named("read")
                        + " cannot recognise a missing record. Add 'notFound', with the status and some text of this answer: "
                        + missing.get().quoted())
                : Optional.empty();
    }

    private FetchedRecord definite(HttpConversation asked, String key) throws IOException {
        var answer = asked.lastAnswer();
        if (asked.reply().outcome() == Op.Outcome.OK) {
            return new FetchedRecord(Optional.of(textOf(answer, key)), answer);
        }
        if (asked.notFound()) {
            return new FetchedRecord(Optional.empty(), answer);
        }
        var error = asked.redacted(read.request().toString())
                + (answer.status() == 0 ? ": " : " answered ")
                + asked.reply().error();
        throw answer.rateLimited() ? new RateLimitedException(error) : new FailedReadException(error);
    }

    /** With {@code stored}, that text stands for the record. */
    private String textOf(HttpAnswer answer, String key) {
        return read.stored()
                .filter(answer.body()::contains)
                .map(any -> matcher.proofOf(key))
                .orElseGet(() -> read.stored().isPresent() ? "" : answer.body());
    }

    /** An error if a response without the record looks neither like one with it nor like the service's "not found". */
    private Optional<String> strangeAbsence(HttpConversation asked) {
        var traits =
                AnswerTraits.withKeys(asked.lastAnswer(), asked.lastAnswer().json());
        var notFound = answers.orElseThrow().saysNotFound()
                || (!traitsOfNotFound.isEmpty() && traits.containsAll(traitsOfNotFound));
        return notFound
                        || asked.lastAnswer().body().strip().matches("|null|\\{}")
                        || usual.lacking(AnswerKind.RECORD, traits).isEmpty()
                ? Optional.empty()
                : changedShape(AnswerKind.RECORD, traits, asked);
    }

    private Optional<String> changedFormat(HttpConversation asked, JsonNode json) {
        return changedShape(AnswerKind.RECORD_FORMAT, AnswerTraits.format(asked.lastAnswer(), json), asked);
    }

    private Optional<String> changedShape(AnswerKind kind, Set<String> traits, HttpConversation asked) {
        return read.request().expect().isPresent() ? Optional.empty() : usual.mismatch(kind, traits, asked);
    }

    private Optional<RecordChanges.FieldChange> change(HttpConversation asked, String key, JsonNode json) {
        return changes.read(key, fields.of(key, matcher.proofOf(key), asked.lastAnswer(), json));
    }

    private void report(RecordChanges.FieldChange change, HttpConversation asked) {
        if (!change.recent() && change.shortfall().isEmpty() && !usual.hasNoticed(LedgerEvent.Notice.ANSWER_CHANGED)) {
            usual.notice(
                    LedgerEvent.Notice.ANSWER_CHANGED,
                    "The field '" + change.field().path()
                            + "' has changed. If the application does that by itself, add it to 'ignore'.\n"
                            + asked.quoted());
        }
    }
}
