package aeterna.chaos.audit;

import aeterna.chaos.model.Problem;
import aeterna.chaos.yaml.Yaml;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import tools.jackson.core.util.DefaultIndenter;
import tools.jackson.core.util.DefaultPrettyPrinter;
import tools.jackson.databind.json.JsonMapper;

/**
 * A file of accepted findings, so that an audit fails only on new ones. An entry has no file name and no line: it still matches after
 * its object has moved.
 */
public final class AuditBaseline {
    private static final int FORMAT = 1;
    private static final String KIND = "audit-baseline";
    private static final String CREATE = "Add --update-baseline to create it from the current findings.";

    /** What stays the same while a finding exists. The text is not part of it, because it has numbers and may be reworded. */
    private record FindingIdentity(String overlay, String namespace, String resource, String rule, String object) {}

    private record BaselineEntry(FindingIdentity identity, Severity severity, String what) {}

    private final Path directory;
    private final Path file;
    private final String name;

    /**
     * @param directory where relative paths start
     * @param name the path of the baseline file
     */
    public AuditBaseline(Path directory, String name) {
        this.directory = directory.toAbsolutePath();
        this.file = this.directory.resolve(name).normalize();
        this.name = name;
    }

    /** Replaces the file by the findings of a complete report. */
    public void update(AuditReport report) {
        if (Files.exists(file)) {
            // A mistyped path must not overwrite a manifest.
            requireBaseline();
        }
        var whole = new LinkedHashMap<String, Object>();
        whole.put("format", FORMAT);
        whole.put("kind", KIND);
        whole.put(
                "findings",
                report.found().stream()
                        .map(found -> fields(entry(report, found)))
                        .sorted(Comparator.comparing(Map::toString))
                        .toList());
        var lines = new DefaultIndenter("  ", "\n");
        var printer = new DefaultPrettyPrinter().withArrayIndenter(lines).withObjectIndenter(lines);
        try {
            Files.createDirectories(file.getParent());
            Files.writeString(file, JsonMapper.shared().writer().with(printer).writeValueAsString(whole) + "\n");
        } catch (IOException unwritable) {
            throw new Problem(
                    "cannot write baseline " + name + ": " + unwritable.getMessage(),
                    "Check the path and its permissions.",
                    unwritable);
        }
    }

    /** The report with the accepted findings moved to {@link AuditReport#baselined()}. Each entry accepts one finding. */
    public AuditReport apply(AuditReport report) {
        var unused = new HashMap<BaselineEntry, Integer>();
        read().forEach(entry -> unused.merge(entry, 1, Integer::sum));
        var baselined = new ArrayList<PlacedIssue>();
        // Unchanged findings take their entries first, so that the one reported as new is the one that is new.
        var changed = new ArrayList<PlacedIssue>();
        for (var found : report.found()) {
            (unused.merge(entry(report, found), -1, Integer::sum) >= 0 ? baselined : changed).add(found);
        }
        var left = new HashMap<BaselineEntry, Integer>();
        unused.forEach((entry, count) -> left.merge(
                new BaselineEntry(entry.identity(), entry.severity(), ""), Math.max(0, count), Integer::sum));
        var fresh = new ArrayList<PlacedIssue>();
        for (var found : changed) {
            (take(left, entry(report, found)) ? baselined : fresh).add(found);
        }
        var stale = left.values().stream().mapToInt(Integer::intValue).sum();
        var note = stale == 0 || !report.problems().isEmpty()
                ? Stream.<String>of()
                : Stream.of(name + ": " + stale + (stale == 1 ? " entry matches" : " entries match")
                        + " no finding; --update-baseline removes unused entries");
        return new AuditReport(
                report.rules(),
                report.topology(),
                report.texts(),
                report.objects(),
                List.copyOf(fresh),
                report.accepted(),
                baselined.stream().sorted().toList(),
                Stream.concat(report.skipped().stream(), note).toList(),
                report.problems(),
                report.rendered(),
                report.origins());
    }

    /** Uses up an entry of the same identity and at least the same severity. */
    private static boolean take(Map<BaselineEntry, Integer> left, BaselineEntry wanted) {
        for (var severity : List.of(Severity.INFO, Severity.WARNING, Severity.ERROR)) {
            var entry = new BaselineEntry(wanted.identity(), severity, "");
            if (severity.compareTo(wanted.severity()) <= 0 && left.getOrDefault(entry, 0) > 0) {
                left.merge(entry, -1, Integer::sum);
                return true;
            }
        }
        return false;
    }

    private BaselineEntry entry(AuditReport report, PlacedIssue found) {
        var origin = report.origins().get(found);
        // Overlays of one base have objects of the same names: a finding accepted for one is still new for another.
        var overlay = report.renderedFrom(found)
                .map(source -> directory.resolve(source).normalize())
                .filter(source -> source.getFileName().toString().matches("kustomization\\.ya?ml|Kustomization"))
                .map(source -> file.getParent().relativize(source.getParent()).toString())
                .orElse("");
        return new BaselineEntry(
                new FindingIdentity(
                        overlay.replace('\\', '/'),
                        origin.namespace(),
                        origin.resource(),
                        found.about().id(),
                        found.issue().object()),
                found.about().severity(),
                found.issue().what());
    }

    private static Map<String, String> fields(BaselineEntry entry) {
        var fields = new LinkedHashMap<String, String>();
        fields.put("overlay", entry.identity().overlay());
        fields.put("namespace", entry.identity().namespace());
        fields.put("resource", entry.identity().resource());
        fields.values().removeIf(String::isEmpty);
        fields.put("rule", entry.identity().rule());
        fields.put("severity", entry.severity().toString());
        fields.put("object", entry.identity().object());
        fields.put("what", entry.what());
        return fields;
    }

    private Yaml requireBaseline() {
        var root = Yaml.read(file);
        if (root.textAt("kind").filter(KIND::equals).isEmpty()) {
            throw new Problem(name + " is not an audit baseline", "Specify another path. " + CREATE);
        }
        if (root.numberAt("format").filter(format -> format == FORMAT).isEmpty()) {
            throw new Problem(
                    name + " has baseline format " + root.textAt("format").orElse("(none)")
                            + ", but this version reads format " + FORMAT,
                    "Upgrade aeterna-chaos, or delete the file and create it again with --update-baseline.");
        }
        return root;
    }

    private List<BaselineEntry> read() {
        if (!Files.exists(file)) {
            throw new Problem("baseline " + name + " does not exist", CREATE);
        }
        return requireBaseline().get("findings").list().stream()
                .map(AuditBaseline::read)
                .toList();
    }

    private static BaselineEntry read(Yaml entry) {
        entry.only(Set.of("overlay", "namespace", "resource", "rule", "severity", "object", "what"));
        var severity = entry.get("severity");
        return new BaselineEntry(
                new FindingIdentity(
                        entry.textAt("overlay").orElse(""),
                        entry.textAt("namespace").orElse(""),
                        entry.textAt("resource").orElse(""),
                        entry.get("rule").text(),
                        entry.get("object").text()),
                Arrays.stream(Severity.values())
                        .filter(known -> known.toString().equals(severity.text()))
                        .findFirst()
                        .orElseThrow(() -> severity.problem(
                                "unknown severity '" + severity.text() + "'", "Use error, warning or info.")),
                entry.textAt("what").orElse(""));
    }
}
