package aeterna.chaos.client.http;

import aeterna.chaos.client.KeyLookup;
import aeterna.chaos.client.Placeholder;
import aeterna.chaos.client.Reply;
import aeterna.chaos.client.SavedValues;
import aeterna.chaos.client.http.UsualAnswers.AnswerKind;
import aeterna.chaos.model.LedgerEvent;
import aeterna.chaos.model.Op;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListSet;

/** Reads single records over HTTP, and decides what each response means. Thread-safe. */
public final class HttpRecords {
    private final HttpPlan plan;
    private final HttpPlan.RecordRead read;
    private final RecordMatcher matcher;
    private final UsualAnswers usual;
    private final Duration timeout;
    private final List<String> needed;
    private final SavedValues saved = new SavedValues();
    private final ListPages pages = new ListPages();
    private final NavigableSet<String> sent = new ConcurrentSkipListSet<>();
    private final Set<String> unacknowledged = ConcurrentHashMap.newKeySet();

    /** Learned while the service is healthy: from a proof or, without one, from the first read. */
    private volatile Optional<HttpAnswers> answers = Optional.empty();

    private volatile Set<String> traitsOfNotFound = Set.of();

    /** Sends the read over some connection. */
    public interface RecordSource {
        HttpConversation read(String key, Map<String, String> saved, Duration within);
    }

    /**
     * The definite answer for a key.
     *
     * @param text empty for 404 and 410
     * @param damaged whether the record lacks a written field
     */
    record FetchedRecord(Optional<String> text, HttpAnswer answer, boolean damaged) {}

    public HttpRecords(HttpPlan plan, UsualAnswers usual, Duration timeout) {
        this.plan = plan;
        this.usual = usual;
        this.timeout = timeout;
        read = plan.read().orElseThrow();
        needed = plan.savedForRead();
        matcher = new RecordMatcher(plan);
    }

    RecordMatcher matcher() {
        return matcher;
    }

    public SavedValues saved() {
        return saved;
    }

    public void sent(String key) {
        unacknowledged.add(key);
        sent.add(key);
    }

    public void acknowledged(String key, Map<String, String> values) {
        if (!needed.isEmpty()) {
            saved.put(
                    key,
                    HttpOnce.JSON.writeValueAsString(
                            needed.stream().map(values::get).toList()));
        }
        unacknowledged.remove(key);
    }

    /** The sent keys with this prefix that can be asked for, in their order. */
    List<String> readableKeys(String prefix) {
        return sent.subSet(prefix, true, prefix + Character.MAX_VALUE, true).stream()
                .filter(this::readable)
                .toList();
    }

    /** False if the read needs a value from a response that never came. */
    public boolean readable(String key) {
        return needed.isEmpty() || saved.of(key).isPresent();
    }

    void forget(String prefix) {
        sent.removeIf(key -> key.startsWith(prefix));
        unacknowledged.removeIf(key -> key.startsWith(prefix));
    }

    private Map<String, String> savedFor(String key) {
        var values = new HashMap<String, String>();
        saved.of(key)
                .map(HttpAnswer::parse)
                .ifPresent(list -> needed.forEach(
                        name -> values.put(name, list.get(needed.indexOf(name)).asString())));
        return values;
    }

    /** Reads a {@linkplain #readable readable} key as a client's request. */
    public Reply read(RecordSource source, String key, Duration within) {
        var asked = source.read(key, savedFor(key), within);
        var answer = asked.lastAnswer();
        if (asked.reply().outcome() != Op.Outcome.OK) {
            return asked.notFound() ? Reply.found(false) : asked.reply();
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
            return changedShape(asked)
                    .or(() -> changedField(asked, key))
                    .map(Reply::fail)
                    .orElse(reply);
        }
        if (reply.readResult() == Op.ReadResult.ABSENT) {
            // The read-back needs to know how the list has changed over time.
            var unused = fullPage(answer, usual.inBaseline());
            return strangeAbsence(asked).map(Reply::fail).orElse(reply);
        }
        return reply.withError(asked.redacted(reply.error()));
    }

    /** Reads a key for the ledger. A maintenance page says nothing about the record, so it is an error. */
    FetchedRecord fetch(RecordSource source, String key) throws IOException {
        if (!readable(key)) {
            throw new IOException("the values that the write of " + key + " saved are no longer known");
        }
        var asked = source.read(key, savedFor(key), timeout);
        var fetched = definite(asked, key);
        if (fetched.text().isEmpty() || answers.isEmpty()) {
            return fetched;
        }
        var text = fetched.text().get();
        var known = answers.get();
        if (matcher.occurrences(text, key) > known.echoes()) {
            var complete = !unacknowledged.contains(key)
                    && usual.lacking(AnswerKind.RECORD, AnswerTraits.of(fetched.answer()))
                            .isEmpty();
            return new FetchedRecord(
                    fetched.text(),
                    fetched.answer(),
                    complete && changedField(asked, key).isPresent());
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
        var values = savedFor(like);
        for (var form : Placeholder.values()) {
            values.replaceAll((name, value) -> value.replace(form.of(like), form.of(key)));
        }
        // An id that the server assigns cannot be made up. Such a read does not send the key, so nothing can echo it.
        if (!needed.isEmpty()
                && values.equals(savedFor(like))
                && Placeholder.in(read.request().templates()).isEmpty()) {
            return new FetchedRecord(Optional.of(""), HttpAnswer.NONE, false);
        }
        return definite(source.read(key, values, timeout), key);
    }

    /** @param nearby a response in which a search or a range scan would return a record that was not asked for */
    synchronized void learn(String neverWritten, FetchedRecord absent, String nearby) {
        var lists = answers.filter(HttpAnswers::lists).isPresent()
                || matcher.otherRecord(nearby, neverWritten, sent).isPresent();
        answers = Optional.of(HttpAnswers.of(matcher, neverWritten, absent.text(), sent, lists));
        traitsOfNotFound = AnswerTraits.of(absent.answer());
    }

    private FetchedRecord definite(HttpConversation asked, String key) throws IOException {
        var answer = asked.lastAnswer();
        if (asked.reply().outcome() == Op.Outcome.OK) {
            return new FetchedRecord(Optional.of(textOf(answer, key)), answer, false);
        }
        if (asked.notFound()) {
            return new FetchedRecord(Optional.empty(), answer, false);
        }
        throw new IOException(asked.redacted(read.request().toString())
                + (answer.status() == 0 ? ": " : " answered ")
                + asked.reply().error());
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
        var traits = AnswerTraits.of(asked.lastAnswer());
        var notFound = answers.orElseThrow().saysNotFound()
                || (!traitsOfNotFound.isEmpty() && traits.containsAll(traitsOfNotFound));
        return notFound
                        || asked.lastAnswer().body().strip().matches("|null|\\{}")
                        || usual.lacking(AnswerKind.RECORD, traits).isEmpty()
                ? Optional.empty()
                : changedShape(asked);
    }

    private Optional<String> changedShape(HttpConversation asked) {
        return read.request().expect().isPresent()
                ? Optional.empty()
                : usual.mismatch(AnswerKind.RECORD, AnswerTraits.of(asked.lastAnswer()), asked);
    }

    private Optional<String> changedField(HttpConversation asked, String key) {
        return read.request().expect().isPresent()
                ? Optional.empty()
                : usual.mismatch(
                        AnswerKind.FIELDS,
                        AnswerTraits.fields(plan.write(), key, matcher.proofOf(key), asked.lastAnswer()),
                        asked);
    }
}
