package aeterna.chaos.audit.output;

import static aeterna.chaos.audit.output.JsonOutput.each;
import static aeterna.chaos.audit.output.JsonOutput.object;

import aeterna.chaos.audit.About;
import aeterna.chaos.audit.AuditReport;
import aeterna.chaos.audit.PlacedIssue;
import aeterna.chaos.audit.Severity;
import aeterna.chaos.model.Problem;
import java.util.Arrays;
import java.util.List;
import java.util.Map;

/** The JSON format. {@code docs/reference/audit-rules.md} describes the fields; fields may be added, but are never changed or removed. */
final class AuditJson {
    private static final int FORMAT = 1;

    private AuditJson() {}

    static Map<String, Object> of(AuditReport report) {
        var counts = object();
        Arrays.stream(Severity.values()).forEach(severity -> counts.put(severity.toString(), report.count(severity)));
        counts.put("allowed", report.accepted().size());
        counts.put("baselined", report.baselined().size());
        var whole = object("format", FORMAT, "topology", report.topology());
        whole.put("files", report.texts());
        whole.put("objects", report.objects());
        whole.put("counts", counts);
        whole.put("findings", each(report.found(), found -> finding(report, found)));
        whole.put("allowed", each(report.accepted(), accepted -> {
            var finding = finding(report, accepted.found());
            finding.put("because", accepted.because());
            return finding;
        }));
        whole.put("baselined", each(report.baselined(), found -> finding(report, found)));
        return withGaps(whole, report.skipped(), report.problems());
    }

    static Map<String, Object> of(List<AuditTable> tables, List<String> skipped, List<Problem> problems) {
        var whole = object("format", FORMAT);
        tables.forEach(table -> whole.put(table.key(), table.rows()));
        return withGaps(whole, skipped, problems);
    }

    static Map<String, Object> of(List<About> rules) {
        return object("format", FORMAT, "rules", each(rules, about -> {
            var rule = object("rule", about.id(), "severity", about.severity().toString());
            return described(rule, about);
        }));
    }

    private static Map<String, Object> withGaps(
            Map<String, Object> whole, List<String> skipped, List<Problem> problems) {
        whole.put("skipped", skipped);
        whole.put(
                "problems",
                each(problems, problem -> object("what", problem.getMessage(), "remedy", problem.remedy())));
        return whole;
    }

    private static Map<String, Object> finding(AuditReport report, PlacedIssue found) {
        var finding = object(
                "rule", found.about().id(), "severity", found.about().severity().toString());
        var source = report.renderedFrom(found);
        var line = found.place().line() + 1;
        finding.put("file", source.orElse(found.place().file()));
        finding.put("line", source.isPresent() ? 1 : line);
        source.ifPresent(any -> finding.put("renderedLine", line));
        finding.put("object", found.issue().object());
        finding.put("what", found.issue().what());
        found.patch().ifPresent(patch -> finding.put("patch", patch));
        return described(finding, found.about());
    }

    private static Map<String, Object> described(Map<String, Object> fields, About about) {
        fields.put("harm", about.harm());
        fields.put("fix", about.fix());
        fields.put("source", about.source());
        about.scenario().ifPresent(scenario -> fields.put("scenario", scenario));
        return fields;
    }
}
