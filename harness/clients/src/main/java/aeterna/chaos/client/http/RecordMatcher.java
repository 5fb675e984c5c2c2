package aeterna.chaos.client.http;

import aeterna.chaos.client.Placeholder;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;

/** Recognises a written record in the response to a read. */
final class RecordMatcher {
    private final String written;
    private final Map<String, String> attachedByPattern = new ConcurrentHashMap<>();
    private final List<Placeholder> keyForms;

    /** What shows that the record is stored: its value if it has one, and otherwise its key. */
    private final Placeholder proof;

    /** Whether the read's path names the record, so that the status says whether it exists. */
    private final boolean addressed;

    RecordMatcher(HttpPlan plan) {
        written = plan.write().stream().map(HttpStep::templates).collect(Collectors.joining(" "));
        var all = Placeholder.in(written);
        var contents = plan.write().stream().map(HttpStep::content).collect(Collectors.joining(" "));
        keyForms = all.stream().filter(form -> form != Placeholder.VALUE).toList();
        // A key-value store returns the body, and not the path.
        proof = all.contains(Placeholder.VALUE)
                ? Placeholder.VALUE
                : Stream.of(Placeholder.in(contents), all, plan.sentBy(plan.write()))
                        .flatMap(List::stream)
                        .findFirst()
                        .orElse(Placeholder.ID);
        addressed = !Placeholder.in(plan.read().orElseThrow().request().pathWithoutQuery())
                .isEmpty();
    }

    /** The text that shows that a key is stored. */
    String proofOf(String key) {
        return proof.of(key);
    }

    /** Everything in a response that looks like the proof of a key, in its order. */
    Set<String> proofs(String response) {
        return proof.shape()
                .matcher(comparable(response))
                .results()
                .map(MatchResult::group)
                .collect(Collectors.toCollection(LinkedHashSet::new));
    }

    /** @param response empty for "not found" */
    KeySighting sighting(Optional<String> response, String key) {
        var text = response.orElse("");
        var token = token(proof, key);
        if (proof != Placeholder.VALUE) {
            return KeySighting.of(text, token, 0);
        }
        var keys = keyForms.stream().map(form -> token(form, key)).toList();
        var traces = (addressed && response.isPresent() ? 1 : 0)
                + (int) keys.stream()
                        .flatMap(one -> one.matcher(text).results())
                        .count();
        return KeySighting.of(swapped(text, keys, token) ? "" : text, token, traces);
    }

    /** How often a response has the key's proof. It is cheap enough for every read of a long list. */
    int occurrences(String response, String key) {
        var text = comparable(response);
        var wanted = proof.of(key);
        var count = 0;
        for (var at = text.indexOf(wanted); at >= 0; at = text.indexOf(wanted, at + wanted.length())) {
            count++;
        }
        return count;
    }

    /** Whether a response has the key or its value, in any form that was written. */
    boolean names(String response, String key) {
        var text = comparable(response);
        return Stream.concat(Stream.of(proof), keyForms.stream()).anyMatch(form -> text.contains(form.of(key)));
    }

    /** The proof of another key in a response. Any UUID or number may be the service's own, so it must belong to a sent key. */
    Optional<String> otherRecord(String response, String key, Collection<String> sent) {
        var others = proofs(response);
        others.remove(proof.of(key));
        return others.isEmpty() || proof == Placeholder.ID || proof == Placeholder.VALUE
                ? others.stream().findFirst()
                : sent.stream().map(proof::of).filter(others::contains).findFirst();
    }

    private String comparable(String response) {
        return keyForms.contains(Placeholder.UUID) ? response.toLowerCase(Locale.ROOT) : response;
    }

    /** Whether a response to the read of another key has this record too. */
    boolean listed(String listing, String key) {
        return listing.contains(proof.of(key))
                && (proof != Placeholder.VALUE
                        || sighting(Optional.of(listing), key).mentions() > 0);
    }

    /** Matches a whole token, so that a longer one does not vouch for a part of it. The write itself may attach text. */
    private Pattern token(Placeholder form, String key) {
        var placeholder = Pattern.quote(form.toString());
        var start = form == Placeholder.VALUE ? "(?<![A-Za-z0-9])" + attached("([A-Za-z0-9])" + placeholder) : "";
        var end = "(?![A-Za-z0-9])" + attached(placeholder + "([A-Za-z0-9]+)");
        return Pattern.compile(
                (start.isEmpty() ? "" : "(?:" + start + ")") + Pattern.quote(form.of(key)) + "(?:" + end + ")",
                form == Placeholder.UUID ? Pattern.CASE_INSENSITIVE : 0);
    }

    private String attached(String pattern) {
        return attachedByPattern.computeIfAbsent(
                pattern,
                any -> Pattern.compile(pattern)
                        .matcher(written)
                        .results()
                        .map(found -> "|" + found.group(1))
                        .collect(Collectors.joining()));
    }

    /** A list can contain every key and every value, and still pair them wrongly. */
    private static boolean swapped(String text, List<Pattern> keys, Pattern value) {
        if (Placeholder.ANY_VALUE.matcher(text).results().limit(2).count() < 2) {
            return false;
        }
        var records = new ArrayList<String>();
        try {
            collect(HttpOnce.JSON.readTree(text), records);
        } catch (JacksonException notJson) {
            text.lines().forEach(records::add);
        }
        var own = records.stream()
                .filter(one -> keys.stream().anyMatch(key -> key.matcher(one).find()))
                .filter(Placeholder.ANY_VALUE.asPredicate())
                .toList();
        return !own.isEmpty() && own.stream().noneMatch(value.asPredicate());
    }

    /** The records are the largest parts of the document that have at most one value. */
    private static void collect(JsonNode node, List<String> records) {
        if (node.isArray()) {
            node.forEach(element -> collectPart("", element, records));
        } else {
            node.properties().forEach(field -> collectPart(field.getKey(), field.getValue(), records));
        }
    }

    private static void collectPart(String name, JsonNode part, List<String> records) {
        var text = name + " " + part;
        if (Placeholder.ANY_VALUE
                        .matcher(text)
                        .results()
                        .map(found -> found.group())
                        .distinct()
                        .limit(2)
                        .count()
                < 2) {
            records.add(text);
        } else {
            collect(part, records);
        }
    }
}
