package aeterna.chaos.yaml;

import aeterna.chaos.model.Problem;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BinaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.snakeyaml.engine.v2.api.DumpSettings;
import org.snakeyaml.engine.v2.api.lowlevel.Present;
import org.snakeyaml.engine.v2.api.lowlevel.Serialize;
import org.snakeyaml.engine.v2.common.FlowStyle;
import org.snakeyaml.engine.v2.common.ScalarStyle;
import org.snakeyaml.engine.v2.nodes.MappingNode;
import org.snakeyaml.engine.v2.nodes.Node;
import org.snakeyaml.engine.v2.nodes.NodeTuple;
import org.snakeyaml.engine.v2.nodes.ScalarNode;
import org.snakeyaml.engine.v2.nodes.SequenceNode;
import org.snakeyaml.engine.v2.nodes.Tag;

/**
 * One value in a YAML file, with its position. Every getter throws a {@link Problem} with the file and line if the
 * value has another type.
 */
public final class Yaml {
    /** YAML's merge key. */
    private static final String MERGE = "<<";

    /** Some generators write 3 as 3.0, and Kubernetes accepts both. */
    private static final Pattern INTEGER = Pattern.compile("(-?\\d{1,9})(?:\\.0{1,9})?");

    /** The booleans of YAML 1.1, which kubectl and Helm read. */
    private static final Set<String> TRUE =
            Set.of("true", "True", "TRUE", "yes", "Yes", "YES", "y", "Y", "on", "On", "ON");

    private static final Set<String> FALSE =
            Set.of("false", "False", "FALSE", "no", "No", "NO", "n", "N", "off", "Off", "OFF");

    private final String file;
    private final Node node;
    private final Optional<Yaml> generatedFrom;

    private Yaml(String file, Node node, Optional<Yaml> generatedFrom) {
        this.file = file;
        this.node = node;
        this.generatedFrom = generatedFrom;
    }

    /** Wraps another node of the same document. */
    private Yaml with(Node other) {
        return new Yaml(file, other, generatedFrom);
    }

    /** The root of a file. */
    public static Yaml read(Path file) {
        return parse(file.toString(), FileText.of(file));
    }

    /** The roots of all documents of a file; empty ones are left out. */
    public static List<Yaml> readAll(Path file) {
        return parseAll(file.toString(), FileText.of(file));
    }

    /**
     * The root of a text.
     *
     * @param file the name of the text in error messages
     */
    public static Yaml parse(String file, String text) {
        var roots = roots(file, 0, text);
        if (roots.isEmpty()) {
            throw new Problem(file + " is empty", "Add a YAML document to it.");
        }
        return roots.get(0);
    }

    /**
     * The roots of all documents of a text; empty ones are left out.
     *
     * @param file the name of the text in error messages
     */
    public static List<Yaml> parseAll(String file, String text) {
        return parseAll(file, 0, text);
    }

    /** As {@link #parseAll(String, String)}, for a part of a file, with that line offset. */
    public static List<Yaml> parseAll(String file, int lineOffset, String text) {
        return roots(file, lineOffset, text).stream()
                .filter(root -> !root.isEmpty())
                .toList();
    }

    private static List<Yaml> roots(String file, int lineOffset, String text) {
        return Parser.roots(file, NodePlace.label(file, lineOffset), text).stream()
                .map(root -> new Yaml(file, root, Optional.empty()))
                .toList();
    }

    /** Parses documents that were generated from this value. Their errors point to this value's position. */
    public List<Yaml> parseGenerated(String text) {
        return Parser.roots("the rendered form of " + place(), NodePlace.MADE, text).stream()
                .map(root -> new Yaml(file, root, Optional.of(this)))
                .toList();
    }

    /**
     * This value changed by a patch: mappings are merged, {@code null} removes a key, lists whose items all have a {@code name}
     * are merged by it ({@code $patch: delete} removes an item), and everything else is replaced.
     */
    public Yaml patched(Yaml patch) {
        return with(Patch.apply(node, patch.node));
    }

    /** This value as kubectl reads it: aliases and merge keys are expanded, and the last of two equal keys wins. */
    public Yaml expanded() {
        return replacing((key, text) -> text);
    }

    /**
     * This value {@link #expanded}, with other scalars at any depth.
     *
     * @param replacement gives the new text for a key and its text; the key of a list item is empty
     */
    public Yaml replacing(BinaryOperator<String> replacement) {
        return with(new KubectlNodes(replacement).copy("", node));
    }

    /** The text edits that are equivalent to {@link #patched}; empty if they cannot be determined. */
    public List<Edit> edits(Yaml patch) {
        return Edits.of(node, patch.node);
    }

    /** The value as a YAML document, without its comments. */
    public String document() {
        return emitted(Blocks.of(node));
    }

    static String emitted(Node root) {
        // Line folding would break line-based comparison.
        var settings = DumpSettings.builder().setSplitLines(false).build();
        return new Present(settings)
                .emitToString(new Serialize(settings).serializeOne(root).iterator());
    }

    /** The values of a mapping, or the items of a list. */
    public List<Yaml> children() {
        return isMapping() ? List.copyOf(map().values()) : listAt();
    }

    /** This value and everything below it. */
    public Stream<Yaml> descendants() {
        return Stream.concat(Stream.of(this), children().stream().flatMap(Yaml::descendants));
    }

    /** All scalar values, one per line, for searches that ignore the structure. */
    public String scalarText() {
        return switch (node.getNodeType()) {
            case MAPPING -> scalarText(map().values());
            case SEQUENCE -> scalarText(list());
            default -> isEmpty() ? "" : text();
        };
    }

    private static String scalarText(Collection<Yaml> values) {
        return values.stream().map(Yaml::scalarText).collect(Collectors.joining("\n"));
    }

    /** Whether the value is empty or null. */
    public boolean isEmpty() {
        return node instanceof ScalarNode scalar
                && (scalar.getValue().isEmpty() || scalar.getTag().equals(Tag.NULL));
    }

    public boolean isText() {
        return node instanceof ScalarNode;
    }

    /** Parses the YAML documents embedded in this string, keeping their line numbers in the file. */
    public List<Yaml> documents() {
        if (!(node instanceof ScalarNode scalar)) {
            throw problem("a string is expected here", "Use a block scalar: write |, and indent the lines below it.");
        }
        // A block scalar starts on the line after its indicator.
        var headerLines = Set.of(ScalarStyle.LITERAL, ScalarStyle.FOLDED).contains(scalar.getScalarStyle()) ? 1 : 0;
        return parseAll(file(), line() + headerLines, scalar.getValue());
    }

    /** Nests this value under those keys, outermost first, to form a patch. */
    public Yaml under(String... keys) {
        var nested = node;
        for (int i = keys.length - 1; i >= 0; i--) {
            var name =
                    new ScalarNode(Tag.STR, true, keys[i], ScalarStyle.PLAIN, node.getStartMark(), node.getEndMark());
            nested = new MappingNode(
                    Tag.MAP,
                    false,
                    List.of(new NodeTuple(name, nested)),
                    FlowStyle.BLOCK,
                    node.getStartMark(),
                    node.getEndMark());
        }
        return with(nested);
    }

    /** The zero-based line on which the value begins. A mapping begins at its first key. */
    public int line() {
        return position().line();
    }

    /** The zero-based column at which the value begins. For a mapping, it is the indentation of its keys. */
    public int column() {
        return position().column();
    }

    private NodePlace position() {
        return NodePlace.of(node)
                .or(() -> generatedFrom.map(Yaml::position))
                .orElseGet(() -> new NodePlace(file, 0, 0));
    }

    /** Whether the value was generated instead of read from a file. */
    public boolean isGenerated() {
        return NodePlace.of(node).isEmpty();
    }

    /** Whether this is a scalar without quotes, whose type depends on its text. */
    public boolean isPlain() {
        return node instanceof ScalarNode scalar && scalar.isPlain();
    }

    public boolean isList() {
        return node instanceof SequenceNode;
    }

    /** The name of the value's file. */
    public String file() {
        return position().file();
    }

    /** The position as {@code file:line}. */
    public String place() {
        return file() + ":" + (line() + 1);
    }

    /** An error at this value's position. */
    public Problem problem(String what, String remedy) {
        // The quoted text would look right.
        var hint = what.contains(Malformed.NO_BREAK_SPACE)
                ? "The text contains a no-break space, which is common in text copied from a web page. Replace it with a regular space. "
                : "";
        return new Problem(what, hint + remedy).at(file(), line() + 1);
    }

    /** The value of a required key. */
    public Yaml get(String key) {
        return find(key).orElseThrow(() -> problem("'" + key + "' is missing", "Add it."));
    }

    /** The value of an optional key. */
    public Optional<Yaml> find(String key) {
        return Optional.ofNullable(map().get(key));
    }

    /**
     * The value at a path, such as {@code at("spec", "replicas")}. It is lenient, for third-party files: the result is empty if a key is
     * missing or null, or its parent is not a mapping.
     */
    public Optional<Yaml> at(String... path) {
        var found = Optional.of(this);
        for (var key : path) {
            found = found.flatMap(value -> value.child(key));
        }
        return found.filter(value -> !value.node.getTag().equals(Tag.NULL));
    }

    /** Whether there is a value {@link #at} a path. */
    public boolean has(String... path) {
        return at(path).isPresent();
    }

    /** The value {@link #at} a path, or else this value: the position to report for a wrong or missing field. */
    public Yaml atOrSelf(String... path) {
        return at(path).orElse(this);
    }

    /** As {@link #find}, but without building a map, because audit rules do hundreds of thousands of lookups. */
    private Optional<Yaml> child(String key) {
        if (!(node instanceof MappingNode mapping)) {
            return Optional.empty();
        }
        var hasMergeKey = false;
        for (var tuple : mapping.getValue()) {
            if (tuple.getKeyNode() instanceof ScalarNode name) {
                if (name.getValue().equals(key)) {
                    return Optional.of(with(tuple.getValueNode()));
                }
                hasMergeKey |= name.getValue().equals(MERGE);
            }
        }
        return hasMergeKey ? find(key) : Optional.empty();
    }

    /** The items of the list {@link #at} a path; none when there is no list. */
    public List<Yaml> listAt(String... path) {
        return at(path).filter(Yaml::isList).map(Yaml::list).orElse(List.of());
    }

    /** The text of the scalar {@link #at} a path; empty when there is none. */
    public Optional<String> textAt(String... path) {
        return at(path).filter(value -> value.node instanceof ScalarNode).map(Yaml::text);
    }

    /** The integer {@link #at} a path; empty when there is none. */
    public Optional<Integer> numberAt(String... path) {
        return textAt(path)
                .map(INTEGER::matcher)
                .filter(Matcher::matches)
                .map(number -> Integer.valueOf(number.group(1)));
    }

    /** The texts of the mapping {@link #at} a path, by their keys, such as labels; none when there is no mapping. */
    public Map<String, String> textsAt(String... path) {
        var texts = new LinkedHashMap<String, String>();
        at(path).filter(Yaml::isMapping)
                .ifPresent(mapping ->
                        mapping.map().forEach((key, value) -> value.textAt().ifPresent(text -> texts.put(key, text))));
        return texts;
    }

    public boolean isMapping() {
        return node instanceof MappingNode;
    }

    /** The key's own node, for errors about the key. */
    public Yaml key(String name) {
        return node instanceof MappingNode mapping
                ? mapping.getValue().stream()
                        .map(tuple -> with(tuple.getKeyNode()))
                        .filter(key -> key.textAt().filter(name::equals).isPresent())
                        .findFirst()
                        .orElse(this)
                : this;
    }

    /** The entries of a mapping, in the order of the file; an empty value is an empty mapping. */
    public Map<String, Yaml> map() {
        var entries = new LinkedHashMap<String, Yaml>();
        tuples().forEach((key, tuple) -> entries.put(key, with(tuple.getValueNode())));
        return entries;
    }

    /** The keys of a mapping, each with its position. */
    public List<Yaml> keys() {
        return tuples().values().stream().map(tuple -> with(tuple.getKeyNode())).toList();
    }

    private Map<String, NodeTuple> tuples() {
        if (isEmpty()) {
            return Map.of();
        }
        if (!(node instanceof MappingNode mapping)) {
            throw problem("a mapping (key: value) is expected here", "Write it as key: value lines.");
        }
        var tuples = new LinkedHashMap<String, NodeTuple>();
        for (NodeTuple tuple : mapping.getValue()) {
            var key = with(tuple.getKeyNode());
            if (tuples.put(key.text(), tuple) != null) {
                throw key.problem("duplicate key '" + key.text() + "'", "Keep one of them.");
            }
        }
        // Merge keys: explicit entries take precedence, then earlier merged mappings.
        var merged = tuples.remove(MERGE);
        if (merged != null) {
            var sources = with(merged.getValueNode());
            (sources.isList() ? sources.list() : List.of(sources))
                    .forEach(source -> source.tuples().forEach(tuples::putIfAbsent));
        }
        return tuples;
    }

    /** The entries of a mapping from text to text. */
    public Map<String, String> textMap() {
        var entries = new LinkedHashMap<String, String>();
        map().forEach((key, value) -> entries.put(key, value.text()));
        return entries;
    }

    /** The items of a list. */
    public List<Yaml> list() {
        if (!(node instanceof SequenceNode sequence)) {
            throw problem("a list is expected here", "Write its items as '- item' lines.");
        }
        var items = new ArrayList<Yaml>();
        sequence.getValue().forEach(item -> items.add(with(item)));
        return items;
    }

    /** The text of a scalar, numbers and booleans as written. */
    public String text() {
        if (!(node instanceof ScalarNode scalar)) {
            throw problem("a single value is expected here", "Write one word, number or quoted text.");
        }
        return scalar.getValue();
    }

    /** An integer within inclusive bounds. */
    public int number(int min, int max) {
        var text = text();
        try {
            int value = Integer.parseInt(text);
            if (value >= min && value <= max) {
                return value;
            }
        } catch (NumberFormatException notANumber) {
            // Reported below, like a number that is out of range.
        }
        throw problem(
                "'" + text + "' is not an integer from " + min + " to " + max,
                "Write a number from " + min + " to " + max + ".");
    }

    /** Recursively rejects duplicate and non-scalar keys, which would otherwise fail only on access. */
    public void requireReadable() {
        children().forEach(Yaml::requireReadable);
    }

    /** Rejects unknown keys, so that a typo is not silently ignored. */
    public Yaml only(Set<String> known) {
        keys().forEach(key -> {
            if (!known.contains(key.text())) {
                throw key.problem(
                        "unknown key '" + key.text() + "'",
                        "Valid keys: "
                                + String.join(", ", known.stream().sorted().toList()) + ".");
            }
        });
        return this;
    }

    /** Whether the scalar {@link #at} a path has this text. */
    public boolean is(String text, String... path) {
        return textAt(path).filter(text::equals).isPresent();
    }

    /** Whether kubectl reads the scalar {@link #at} a path as true. In quotes, as in an annotation, only {@code "true"} counts. */
    public boolean isTrue(String... path) {
        return at(path).filter(value -> value.isSpelledAs("true", TRUE)).isPresent();
    }

    /** As {@link #isTrue}, for false. A missing value is neither. */
    public boolean isFalse(String... path) {
        return at(path).filter(value -> value.isSpelledAs("false", FALSE)).isPresent();
    }

    private boolean isSpelledAs(String quoted, Set<String> plain) {
        return node instanceof ScalarNode scalar
                && (scalar.isPlain() ? plain.contains(scalar.getValue()) : quoted.equals(scalar.getValue()));
    }

    /** The value {@link #at} a path, if it is a scalar. */
    public Optional<Yaml> scalarAt(String... path) {
        return at(path).filter(Yaml::isText);
    }

    /** The scalar {@link #at} a path, if it has this text. */
    public Optional<Yaml> matching(String text, String... path) {
        return at(path).filter(value -> value.is(text));
    }

    /** The texts of the scalars in the list {@link #at} a path. */
    public List<String> textListAt(String... path) {
        return listAt(path).stream().flatMap(item -> item.textAt().stream()).toList();
    }
}
