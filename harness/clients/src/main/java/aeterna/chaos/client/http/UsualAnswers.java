package aeterna.chaos.client.http;

import aeterna.chaos.client.ClientNotices;
import aeterna.chaos.model.LedgerEvent.Notice;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** What all of an endpoint's answers had in common before the fault of the current experiment. Thread-safe. */
public final class UsualAnswers implements ClientNotices {
    /** Fewer answers do not show what is constant. */
    private static final int LEAST_ANSWERS = 5;

    /** Concurrent polls of a growing list can be answered out of order, so one decrease says nothing. */
    private static final int MOST_DECREASES = 1;

    /** What is compared. */
    public enum AnswerKind {
        POLL,
        WRITE,
        RECORD,
        RECORD_FORMAT
    }

    private record CommonTraits(Set<String> traits, int answers, String example) {}

    private final Map<AnswerKind, CommonTraits> learned = new EnumMap<>(AnswerKind.class);
    private final Set<Notice> noticed = EnumSet.noneOf(Notice.class);

    /** Those that no listener has received yet. */
    private final Set<String> credentials = new HashSet<>();

    /** Present from the end of the baseline. */
    private Optional<ClientNotices> listener = Optional.empty();

    private int entries;
    private int decreases;
    private boolean rateLimited;
    private String unfinished = "";

    /** As below, for the answer to a poll or a write. */
    public Optional<String> mismatch(AnswerKind kind, HttpStep request, HttpConversation answered) {
        var json = answered.lastAnswer().json();
        var traits = AnswerTraits.of(request, answered.lastAnswer(), json);
        if (kind == AnswerKind.POLL && request.expect().isEmpty() && keepsEntries(AnswerTraits.entries(json))) {
            traits.add("a list with entries");
        }
        return mismatch(kind, traits, answered);
    }

    /** A list that shrinks during the baseline, such as one of pending work, may become empty by itself. */
    private synchronized boolean keepsEntries(int now) {
        decreases += inBaseline() && now < entries ? 1 : 0;
        entries = now;
        return now > 0 && decreases <= MOST_DECREASES;
    }

    /** Learns from an answer during the baseline. Afterwards, it returns an error if the answer lacks something. */
    synchronized Optional<String> mismatch(AnswerKind kind, Set<String> traits, HttpConversation answered) {
        var common = learned.get(kind);
        if (listener.isEmpty()) {
            var earlier = common == null ? new CommonTraits(new LinkedHashSet<>(traits), 0, answered.quoted()) : common;
            earlier.traits().retainAll(traits);
            learned.put(kind, new CommonTraits(earlier.traits(), earlier.answers() + 1, earlier.example()));
            return Optional.empty();
        }
        var lacking = lacking(kind, traits);
        if (lacking.isPresent() && !noticed.contains(Notice.ANSWER_CHANGED)) {
            notice(Notice.ANSWER_CHANGED, "before: " + common.example() + "\nafter:  " + answered.quoted());
        }
        return lacking.map(trait -> "expected " + trait + ", got "
                + answered.redacted(answered.lastAnswer().brief()));
    }

    /** The first usual trait that is not among these. Empty during the baseline. */
    synchronized Optional<String> lacking(AnswerKind kind, Set<String> traits) {
        return Optional.ofNullable(learned.get(kind))
                .filter(common -> listener.isPresent() && common.answers() >= LEAST_ANSWERS)
                .flatMap(common -> common.traits().stream()
                        .filter(trait -> !traits.contains(trait))
                        .findFirst());
    }

    synchronized boolean hasNoticed(Notice kind) {
        return noticed.contains(kind);
    }

    synchronized boolean inBaseline() {
        return listener.isEmpty();
    }

    public synchronized void endBaseline(ClientNotices notices) {
        listener = Optional.of(notices);
        credentials.forEach(token -> notices.notice(Notice.CREDENTIAL, token));
        credentials.clear();
    }

    /** The next experiment may run against another version, so it learns again. */
    public synchronized void endExperiment() {
        listener = Optional.empty();
        learned.clear();
        noticed.clear();
        entries = 0;
        decreases = 0;
        rateLimited = false;
        unfinished = "";
    }

    /** Passes on every credential, and what is new after the baseline. */
    @Override
    public synchronized void notice(Notice kind, String text) {
        if (kind == Notice.CREDENTIAL) {
            listener.ifPresentOrElse(present -> present.notice(kind, text), () -> credentials.add(text));
        } else if (listener.isPresent() && isNew(kind, text)) {
            listener.get().notice(kind, text);
        }
    }

    /** Most kinds are new only once. */
    private boolean isNew(Notice kind, String text) {
        if (kind.isAboutRateLimit()) {
            var before = rateLimited;
            rateLimited = kind == Notice.RATE_LIMITED;
            return rateLimited != before;
        }
        if (kind == Notice.RECORDS_UNFINISHED) {
            var before = unfinished;
            unfinished = text;
            return !text.equals(before);
        }
        return noticed.add(kind);
    }
}
