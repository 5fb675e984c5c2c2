package aeterna.chaos.client.http;

import aeterna.chaos.client.ClientNotices;
import aeterna.chaos.client.CustomEndpoint;
import aeterna.chaos.client.KeyLookup;
import aeterna.chaos.client.ParallelReads;
import aeterna.chaos.client.Reply;
import aeterna.chaos.client.http.HttpRecords.FetchedRecord;
import aeterna.chaos.client.http.HttpRecords.RecordSource;
import aeterna.chaos.model.Ledger;
import aeterna.chaos.model.LedgerEvent.Notice;
import aeterna.chaos.model.Words;
import aeterna.chaos.time.Clock;
import java.io.IOException;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Predicate;

/** Reads keys back over HTTP with one request for each. A pass that fails or is interrupted resumes at the next call. Thread-safe. */
final class HttpReadBack {
    /** How many of a client's first writes show what one stored copy looks like. They are from before the fault. */
    private static final int SAMPLE = 3;

    private final HttpRecords records;
    private final RecordMatcher matcher;
    private final int mentions;
    private final Map<String, KeySighting> found = new ConcurrentHashMap<>();

    /** Keys that the current pass did not find. The next pass asks for them again. */
    private final Set<String> absent = ConcurrentHashMap.newKeySet();

    /** Keys whose record had another value. Like absent ones, they are asked for again: the value may still arrive. */
    private final Set<String> corrupted = ConcurrentHashMap.newKeySet();

    /** The same for records that lack their final state, each with what it lacks. */
    private final Map<String, String> unfinished = new ConcurrentSkipListMap<>();

    private final FailingRecords failing;
    private final ClientNotices notices;

    /** For each prefix, the answer for a key that was never written. */
    private final Map<String, KeySighting> echoesByPrefix = new ConcurrentHashMap<>();

    public HttpReadBack(HttpRecords records, int mentions, Clock clock, ClientNotices notices) {
        this.notices = notices;
        failing = new FailingRecords(clock);
        this.records = records;
        this.mentions = mentions;
        matcher = records.matcher();
    }

    public void forget(String prefix) {
        records.forget(prefix);
        failing.forget(prefix);
        for (var keys : List.of(found.keySet(), absent, corrupted, unfinished.keySet(), echoesByPrefix.keySet())) {
            keys.removeIf(key -> key.startsWith(prefix));
        }
    }

    public Map<String, Integer> storedKeys(
            RecordSource source, String prefix, Predicate<String> wanted, int concurrency) throws IOException {
        var keys = records.readableKeys(prefix);
        if (keys.isEmpty()) {
            return Map.of();
        }
        if (!echoesByPrefix.containsKey(prefix)) {
            var key = prefix + "99999999";
            echoesByPrefix.put(
                    prefix,
                    matcher.sighting(records.unwritten(source, key, keys.get(0)).text(), key));
        }
        var neverWritten = echoesByPrefix.get(prefix);
        var echoes = neverWritten.mentions();
        var open = keys.stream()
                .filter(key -> wanted.test(key) && !found.containsKey(key) && !absent.contains(key))
                .toList();
        ParallelReads.each(open, concurrency, key -> {
            try {
                note(key, records.fetch(source, key), neverWritten);
            } catch (HttpRecords.FailedReadException error) {
                failing.failed(key, error);
                absent.add(key);
            }
        });
        // If the pass fails now, it resumes with these keys.
        absent.removeAll(failing.among(keys));
        var unreadable = unreadable(source, prefix, keys.stream().filter(wanted).toList());
        keys.forEach(absent::remove);
        var copies = copies(keys.stream().filter(found::containsKey).toList(), echoes);
        keys.stream().filter(corrupted::contains).forEach(key -> copies.putIfAbsent(key, Ledger.CORRUPTED));
        keys.stream().filter(unfinished::containsKey).forEach(key -> copies.putIfAbsent(key, Ledger.UNFINISHED));
        unreadable.forEach(key -> copies.putIfAbsent(key, Ledger.UNREADABLE));
        if (!unfinished.isEmpty()) {
            notices.notice(
                    Notice.RECORDS_UNFINISHED,
                    Words.first(3, unfinished.values().stream().distinct().toList()));
        }
        return copies;
    }

    private void note(String key, FetchedRecord fetched, KeySighting neverWritten) throws IOException {
        failing.answered(key);
        unfinished.remove(key);
        records.noticeUncertainState();
        var seen = matcher.sighting(fetched.text(), key);
        if (seen.mentions() > neverWritten.mentions() && !fetched.damaged()) {
            found.put(key, seen);
            return;
        }
        var shortfall = fetched.change().flatMap(RecordChanges.FieldChange::shortfall);
        if (shortfall.isPresent()) {
            unfinished.put(key, shortfall.get());
        } else if (fetched.damaged() || seen.corrupted(neverWritten)) {
            corrupted.add(key);
        } else {
            records.requireWholeList(key, fetched);
        }
        absent.add(key);
    }

    /**
     * The keys that have kept failing, while a record that was found could be read again after each pass.
     *
     * @throws IOException if keys fail, and that does not say anything about them yet
     */
    private List<String> unreadable(RecordSource source, String prefix, List<String> keys) throws IOException {
        var unreadable = failing.among(keys);
        if (unreadable.isEmpty()) {
            return unreadable;
        }
        var error = failing.error(unreadable.get(0));
        try {
            var served = found.keySet().stream().max(Comparator.naturalOrder()).orElseThrow(() -> error);
            if (!names(source, served)) {
                throw error;
            }
        } catch (IOException outage) {
            failing.forget(prefix);
            throw outage;
        }
        if (!unreadable.stream().allMatch(failing::lasts)) {
            throw error;
        }
        notices.notice(Notice.RECORDS_UNREADABLE, error.getMessage());
        return unreadable;
    }

    /** As {@link KeyLookup#find}, for keys of equal length. */
    public Map<String, Boolean> find(RecordSource source, List<String> keys) throws IOException {
        var neverWritten = KeyLookup.neverWritten(keys.get(0));
        var listing =
                records.unwritten(source, neverWritten, keys.get(0)).text().orElse("");
        var echoes = matcher.sighting(Optional.of(listing), neverWritten).mentions();
        // A service that ignores the query lists its keys, which saves a request for each.
        var listed = new HashMap<String, Boolean>();
        keys.stream().filter(key -> matcher.listed(listing, key)).forEach(key -> listed.put(key, true));
        return ParallelReads.find(keys, listed, key -> {
            var fetched = records.fetch(source, key);
            if (matcher.sighting(fetched.text(), key).mentions() > echoes) {
                return !fetched.damaged();
            }
            records.requireWholeList(key, fetched);
            return false;
        });
    }

    private Map<String, Integer> copies(List<String> keys, int echoes) {
        var single = keys.stream()
                .limit(SAMPLE)
                .map(found::get)
                .mapToInt(seen -> seen.weight(echoes))
                .max()
                .orElse(1);
        var copies = new HashMap<String, Integer>();
        for (var key : keys) {
            var seen = found.get(key);
            var count = mentions == 0 ? seen.weight(echoes) / single : (seen.mentions() - echoes) / mentions;
            copies.put(key, records.showsCopies() || mentions > 0 ? Math.max(1, count) : 1);
        }
        return copies;
    }

    /** As {@link CustomEndpoint#confirm}. The three requests are in flight together, so that a slow service fits into one steady check. */
    public Reply confirm(RecordSource source, String written, String neverWritten) throws IOException {
        var prefix = written.substring(0, written.length() - 1);
        var keys = List.of(written, neverWritten, prefix);
        var fetched = new ConcurrentHashMap<String, FetchedRecord>();
        ParallelReads.each(
                keys,
                keys.size(),
                key -> fetched.put(
                        key,
                        key.equals(written)
                                ? records.fetchUncompared(source, key)
                                : records.unwritten(source, key, written)));
        var seen = new HashMap<String, KeySighting>();
        fetched.forEach((key, one) -> seen.put(key, matcher.sighting(one.text(), key)));
        if (seen.get(written).corrupted(seen.get(neverWritten))) {
            return Reply.fail(CustomEndpoint.WRONG_VALUE);
        }
        var echoes = seen.get(neverWritten).mentions();
        if (seen.get(written).mentions() <= echoes) {
            return Reply.fail(echoes == 0 ? CustomEndpoint.NOT_FOUND : CustomEndpoint.FINDS_ANYTHING);
        }
        if (seen.get(prefix).mentions() > echoes) {
            return Reply.fail(CustomEndpoint.FINDS_PREFIX);
        }
        var others = fetched.get(written).text().orElseThrow().replace(matcher.proofOf(written), "");
        records.learn(
                neverWritten,
                fetched.get(neverWritten),
                fetched.get(prefix).text().orElse("") + " " + others);
        return Reply.ok("", 0);
    }

    /** Whether the answer for a key names it. */
    public boolean names(RecordSource source, String key) throws IOException {
        return records.readable(key)
                && matcher.sighting(records.fetchUncompared(source, key).text(), key)
                                .mentions()
                        > 0;
    }
}
