package aeterna.chaos.docs;

import aeterna.chaos.aeterna.plan.checks.KnownCharts;
import aeterna.chaos.audit.Rule;
import aeterna.chaos.audit.Severity;
import aeterna.chaos.audit.rules.AuditRules;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** The ids of the audit's rules, by subject and severity. */
final class AuditRuleTable {
    private static final Path SOURCES = Path.of("harness/audit/src/main/java");

    private AuditRuleTable() {}

    static String markdown() throws IOException, ReflectiveOperationException {
        var subjects = subjects();
        var bySubject = AuditRules.all().stream()
                .collect(Collectors.groupingBy(
                        rule -> Objects.requireNonNull(
                                subjects.get(rule), rule.about().id()),
                        TreeMap::new,
                        Collectors.toList()));
        return GeneratedDocsTest.table(
                List.of("subject", "error", "warning", "info"),
                bySubject.entrySet().stream()
                        .map(rules -> List.of(
                                rules.getKey(),
                                ids(rules.getValue(), Severity.ERROR),
                                ids(rules.getValue(), Severity.WARNING),
                                ids(rules.getValue(), Severity.INFO))));
    }

    /** A rule's subject comes from the class that declares it: {@code postgres.PoolerRules} gives "postgres: pooler". */
    private static Map<Rule, String> subjects() throws IOException, ReflectiveOperationException {
        var subjects = new HashMap<Rule, String>();
        try (var files = Files.walk(SOURCES)) {
            for (var file :
                    files.filter(one -> one.toString().endsWith("Rules.java")).toList()) {
                var type = Class.forName(
                        SOURCES.relativize(file).toString().replace(".java", "").replace('/', '.'));
                var words = type.getSimpleName().replaceFirst("Rules$", "").replaceAll("(?<=.)(?=[A-Z])", " ");
                for (var field : type.getFields()) {
                    if (field.get(null) instanceof Rule rule) {
                        subjects.put(rule, file.getParent().getFileName() + ": " + words.toLowerCase(Locale.ROOT));
                    }
                }
            }
        }
        new KnownCharts().rules().forEach(rule -> subjects.put(rule, "stores: aeterna chart"));
        return subjects;
    }

    private static String ids(List<Rule> rules, Severity severity) {
        return GeneratedDocsTest.code(rules.stream()
                .filter(rule -> rule.about().severity() == severity)
                .map(rule -> rule.about().id()));
    }
}
