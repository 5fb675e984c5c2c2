package aeterna.chaos.client.http;

import aeterna.chaos.client.Placeholder;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.time.DateTimeException;
import java.time.OffsetDateTime;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.zip.CRC32;
import tools.jackson.databind.JsonNode;

/** Reduces the record in a response to one checksum for each field, so that its size does not matter. Thread-safe. */
final class RecordFields {
    /** Further fields share one checksum. */
    static final int MOST_FIELDS = 200;

    private static final Pattern DIGIT = Pattern.compile("\\d");
    private static final Pattern DECIMAL = Pattern.compile("-?\\d{1,30}\\.\\d{1,30}(E-?\\d{1,2})?");
    private static final Pattern TIME =
            Pattern.compile("(\\d{4}-\\d\\d-\\d\\d)[T ](\\d\\d:\\d\\d:\\d\\d)(?:\\.\\d+)?(Z|[+-]\\d\\d:\\d\\d)?");

    /** A key such as an id or a date, which would give each record fields of its own. */
    private static final Pattern DATA_KEY = Pattern.compile("\\d.*|.*\\d{3}.*|.{65,}");

    private static final Pattern STATE =
            Pattern.compile("(?i:(.*[._-])?(status|state|phase))|.*[a-z](Status|State|Phase)");

    /** Messages can quote a field's first few short values. */
    private static final int MOST_WORDS = 16;

    private static final int LONGEST_WORD = 24;

    /** Shorter text occurs in a page by chance. */
    private static final int SHORTEST_TEXT = 3;

    private final List<String> ignored;
    private final List<Placeholder> keyForms;
    private final Map<String, Set<String>> written = new LinkedHashMap<>();
    private final Map<String, RecordField> fields = new LinkedHashMap<>();
    private final Map<RecordField, Map<Integer, String>> words = new HashMap<>();

    /** @param written whether the write sends a field of that name */
    record RecordField(int index, String path, boolean written) {
        /** Whether its name says that it has the record's state. Nothing else tells a numeric code from a counter. */
        boolean isNamedState() {
            return namesState(path);
        }
    }

    static boolean namesState(String path) {
        return STATE.matcher(path).matches();
    }

    RecordFields(HttpPlan plan) {
        ignored = plan.read().orElseThrow().ignored();
        keyForms = plan.sentBy(plan.write());
        for (var step : plan.write()) {
            step.form().forEach(this::addWritten);
            // A placeholder outside a string would not parse.
            step.body()
                    .ifPresent(body -> leaves(
                            "",
                            "",
                            "",
                            HttpAnswer.parse(body.replaceAll("(\"\\s*:\\s*)(\\$\\{[\\w-]+})", "$1\"$2\"")),
                            (path, name, value, element) -> addWritten(name, value)));
        }
    }

    /** A saved value, such as the user's id, may differ after the next login. */
    private void addWritten(String name, String template) {
        if (Placeholder.names(template).isEmpty()) {
            written.computeIfAbsent(name, any -> new LinkedHashSet<>()).add(template);
        }
    }

    synchronized List<RecordField> all() {
        return List.copyOf(fields.values());
    }

    /** The ignored names that a response lacks. */
    List<String> ignoredInVain(HttpAnswer answer) {
        var json = answer.json();
        return ignored.stream()
                .filter(name -> json.isContainer() ? json.findValue(name) == null : !written.containsKey(name))
                .toList();
    }

    /** @param proof text that only this key's record contains */
    FieldSums of(String key, String proof, HttpAnswer answer, JsonNode json) {
        var sums = new FieldSums();
        if (json.isContainer()) {
            var forms = keyForms.stream().map(form -> form.of(key)).toList();
            leaves("", "", "", unwrapped(json, proof), (path, name, value, element) -> {
                var text = canonical(withoutKey(value, forms));
                var field = field(withoutKey(path, forms), name);
                remember(field, text);
                sums.add(
                        field,
                        text.isEmpty() ? 0 : checksum(text) * (2 * checksum(canonical(withoutKey(element, forms))) + 1),
                        DIGIT.matcher(text).find());
            });
        } else {
            addPage(sums, key, answer.body().toLowerCase(Locale.ROOT));
        }
        return sums;
    }

    private synchronized void remember(RecordField field, String text) {
        var known = words.computeIfAbsent(field, any -> new HashMap<>());
        if (known.size() < MOST_WORDS && text.length() <= LONGEST_WORD) {
            known.put(checksum(text), text);
        }
    }

    /** The value that has this checksum, if it is known. */
    synchronized Optional<String> word(RecordField field, int checksum) {
        return Optional.ofNullable(words.getOrDefault(field, Map.of()).get(checksum));
    }

    /** A page has no fields, but shows the text that was written. */
    private void addPage(FieldSums sums, String key, String page) {
        written.forEach((name, templates) -> templates.stream()
                .filter(text -> !ignored.contains(name)
                        && text.length() >= SHORTEST_TEXT
                        && hasWord(page, Placeholder.fill(text, key).toLowerCase(Locale.ROOT)))
                .forEach(text ->
                        sums.add(field(templates.size() > 1 ? name + "=" + text : name, name), checksum(text), false)));
    }

    /** "unpaid" does not show "paid". */
    private static boolean hasWord(String page, String word) {
        var at = page.indexOf(word);
        while (at > 0 && Character.isLetter(page.charAt(at - 1))) {
            at = page.indexOf(word, at + 1);
        }
        return at >= 0;
    }

    private synchronized RecordField field(String path, String name) {
        var fits = fields.size() < MOST_FIELDS || fields.containsKey(path);
        return fields.computeIfAbsent(
                fits ? path : "(further fields)",
                own -> new RecordField(fields.size(), own, fits && written.containsKey(name)));
    }

    /** The record without the envelope or list around it, whose other contents are not stored with it. */
    private JsonNode unwrapped(JsonNode node, String proof) {
        var isRecord = node.has("id")
                || node.properties().stream()
                        .anyMatch(field -> field.getValue().isValueNode() && written.containsKey(field.getKey()));
        var inner =
                node.valueStream().filter(child -> (child.isContainer() || node.isArray()) && contains(child, proof));
        return isRecord
                ? node
                : inner.max(Comparator.comparingInt(child -> child.toString().length()))
                        .map(child -> unwrapped(child, proof))
                        .orElse(node);
    }

    private static boolean contains(JsonNode node, String text) {
        return node.isContainer()
                ? node.valueStream().anyMatch(child -> contains(child, text))
                : node.asString("").contains(text);
    }

    private interface LeafVisitor {
        /** @param element identifies the list element that has this value; empty if nothing does */
        void visit(String path, String name, String value, String element);
    }

    private void leaves(String path, String name, String element, JsonNode node, LeafVisitor visitor) {
        if (node.isArray()) {
            for (var child : node) {
                var identifier = identifier(child);
                // It comes first, because its change makes the element's other fields differ too.
                identifier.ifPresent(key -> leaves(below(path, key), key, element, child.get(key), visitor));
                leaves(
                        path,
                        name,
                        identifier.map(key -> child.get(key).asString()).orElse(element),
                        child,
                        visitor);
            }
        } else if (node.isObject()) {
            node.forEachEntry((key, value) -> {
                if (!ignored.contains(key)) {
                    leaves(below(path, key), key, element, value, visitor);
                }
            });
        } else if (!name.isEmpty()) {
            visitor.visit(path, name, node.isNull() ? "" : node.asString(), element);
        }
    }

    private static String below(String path, String key) {
        return (path.isEmpty() ? "" : path + ".") + (DATA_KEY.matcher(key).matches() ? "*" : key);
    }

    /** The written field that best tells the elements of a list apart, such as the article of an order's line. */
    private Optional<String> identifier(JsonNode element) {
        return written.keySet().stream()
                .filter(name -> written.get(name).size() > 1 && !ignored.contains(name))
                .filter(name ->
                        element.path(name).isString() || element.path(name).isNumber())
                .max(Comparator.comparingInt(name -> written.get(name).size()));
    }

    private static String withoutKey(String text, List<String> forms) {
        return forms.stream().reduce(text, (rest, form) -> rest.replace(form, "*"));
    }

    /** A cache and a database spell the same number or time differently. */
    static String canonical(String text) {
        if (DECIMAL.matcher(text).matches()) {
            return new BigDecimal(text).stripTrailingZeros().toPlainString();
        }
        var time = TIME.matcher(text);
        try {
            return time.matches()
                    ? OffsetDateTime.parse(time.group(1) + "T" + time.group(2) + Objects.toString(time.group(3), "Z"))
                            .toInstant()
                            .toString()
                    : text;
        } catch (DateTimeException noTime) {
            return text;
        }
    }

    private static int checksum(String text) {
        var sum = new CRC32();
        sum.update(text.getBytes(StandardCharsets.UTF_8));
        return (int) sum.getValue();
    }
}
