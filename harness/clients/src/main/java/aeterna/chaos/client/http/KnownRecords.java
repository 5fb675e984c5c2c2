package aeterna.chaos.client.http;

import aeterna.chaos.client.ApiDescription.RecordReference;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** For each collection of an API, one record that the client has created, and one that a list has named. Not thread-safe. */
final class KnownRecords {
    private static final Pattern LAST_SEGMENT = Pattern.compile("([^/?#]+)/?(?:[?#].*)?$");

    private final Map<String, CreatedRecord> created = new HashMap<>();
    private final Map<String, HttpAnswer> listed = new HashMap<>();

    /** A field of a creation whose value no other record has. */
    record SentValue(String text, String template) {}

    /**
     * The fields at the top of a creation's body.
     *
     * @param fresh those that are new in each request
     * @param inPath the one of them that was in the path instead, as the name of the record
     */
    record SentFields(Set<String> names, Map<String, SentValue> fresh, Optional<String> inPath) {}

    /** @param latest the answer to its creation, or to its last change */
    private record CreatedRecord(SentFields sent, HttpAnswer answer, HttpAnswer latest) {}

    /** The first one stays, because records below it may exist already. */
    void created(String collection, HttpAnswer answer, SentFields sent) {
        created.putIfAbsent(collection, new CreatedRecord(sent, answer, answer));
    }

    /** Returns the answer that showed the record before that change. */
    HttpAnswer changed(String collection, HttpAnswer answer) {
        var before = record(collection).map(CreatedRecord::latest).orElse(HttpAnswer.NONE);
        created.computeIfPresent(collection, (_, known) -> new CreatedRecord(known.sent(), known.answer(), answer));
        return before;
    }

    Set<String> sentNames(String collection) {
        return record(collection).map(known -> known.sent().names()).orElse(Set.of());
    }

    private Optional<CreatedRecord> record(String collection) {
        return Optional.ofNullable(created.get(collection));
    }

    void listed(String collection, HttpAnswer answer) {
        listed.putIfAbsent(collection, answer);
    }

    /** A copy in which that collection needs a new record. */
    KnownRecords without(String collection) {
        var copy = new KnownRecords();
        copy.created.putAll(created);
        copy.listed.putAll(listed);
        copy.created.remove(collection);
        return copy;
    }

    Optional<String> createdId(RecordReference reference) {
        return idCapture(reference)
                .flatMap(capture ->
                        capture.from(created.get(reference.collection()).answer()))
                .or(() -> sentId(reference).map(SentValue::text));
    }

    /** The id that the client chose itself, which an answer need not repeat. */
    Optional<SentValue> sentId(RecordReference reference) {
        var fields = record(reference.collection())
                .map(known -> known.sent().fresh())
                .orElse(Map.of());
        return Stream.concat(nameInPath(reference).stream(), idFields(reference))
                .filter(fields::containsKey)
                .map(fields::get)
                .findFirst();
    }

    /** A record that a path has named goes by that name, unless a reference asks for an id. */
    private Optional<String> nameInPath(RecordReference reference) {
        return record(reference.collection())
                .flatMap(known -> known.sent().inPath())
                .filter(_ -> !reference.lastWord().matches("id|uuid|pk"));
    }

    /** Where the answer to a creation has the id. Only a known envelope is opened, because a nested record's id names another record. */
    Optional<Capture> idCapture(RecordReference reference) {
        return record(reference.collection())
                .filter(_ -> nameInPath(reference).isEmpty())
                .map(CreatedRecord::answer)
                .flatMap(answer -> {
                    var json = answer.json();
                    var envelope = json.size() == 1 ? "$.*" : "$.data";
                    return Stream.of(
                                    captures(reference, "$"),
                                    captures(reference, envelope),
                                    Stream.of(Capture.header("Location").matching(LAST_SEGMENT)))
                            .flatMap(some -> some)
                            .filter(capture -> capture.from(answer).isPresent())
                            .findFirst();
                });
    }

    Optional<String> listedId(RecordReference reference) {
        return Optional.ofNullable(listed.get(reference.collection()))
                .flatMap(answer -> captures(reference, answer.json().isArray() ? "$[0]" : "$.*[0]")
                        .flatMap(capture -> capture.from(answer).stream())
                        .findFirst());
    }

    private static Stream<Capture> captures(RecordReference reference, String record) {
        return idFields(reference).map(name -> Capture.jsonPath(record + "['" + name + "']"));
    }

    /** An order may call its own id {@code order_id}. */
    private static Stream<String> idFields(RecordReference reference) {
        var kind = reference.collection().replaceAll(".*/|s$", "");
        return Stream.of(
                        reference.field(), reference.lastWord(), "id", "_id", "uuid", kind + "_id", kind + "Id", "name")
                .filter(name -> name.matches("[\\w-]+"))
                .distinct();
    }
}
