package aeterna.chaos.audit;

import aeterna.chaos.model.Problem;
import aeterna.chaos.yaml.Yaml;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * The input of an audit, as far as it could be read.
 *
 * @param texts the number of files, streams, charts and overlays that were read
 * @param objects Kubernetes objects, including custom resources
 * @param settings documents that are not objects, such as Helm values
 * @param chartValues the values that the user gave to each rendered chart, by the chart's name
 * @param skipped what is valid but not examined, each with its location and the reason
 * @param problems what could not be read
 * @param allowances the findings that the authors allow
 * @param commands the shell commands in Markdown files
 * @param rendered for the name of each text that Helm or Kustomize rendered, its source file
 * @param nextUpgrade what is known of the next upgrade of the objects
 * @param environments overlays that share a base: they never run together, so each is audited separately from all other objects
 */
public record AuditInput(
        int texts,
        List<Yaml> objects,
        List<Yaml> settings,
        Map<String, List<Yaml>> chartValues,
        List<String> skipped,
        List<Problem> problems,
        List<Allowance> allowances,
        List<Command> commands,
        Map<String, String> rendered,
        NextUpgrade nextUpgrade,
        List<AuditInput> environments) {
    public AuditInput {
        objects = List.copyOf(objects);
        settings = List.copyOf(settings);
        chartValues = Map.copyOf(chartValues);
        skipped = List.copyOf(skipped);
        problems = List.copyOf(problems);
        allowances = List.copyOf(allowances);
        commands = List.copyOf(commands);
        rendered = Map.copyOf(rendered);
        environments = List.copyOf(environments);
    }

    /** This input, with further entries that were not examined, and further ones that could not be read. */
    public AuditInput withGaps(List<String> notExamined, List<Problem> notRead) {
        var gaps = Stream.concat(skipped.stream(), notExamined.stream()).toList();
        var errors = Stream.concat(problems.stream(), notRead.stream()).toList();
        return new AuditInput(
                texts,
                objects,
                settings,
                chartValues,
                gaps,
                errors,
                allowances,
                commands,
                rendered,
                nextUpgrade,
                environments);
    }

    /** An input of objects that are already parsed and complete. */
    public static AuditInput of(List<Yaml> objects) {
        return of(objects, new NextUpgrade());
    }

    static AuditInput of(List<Yaml> objects, NextUpgrade nextUpgrade) {
        var texts = (int) objects.stream().map(Yaml::file).distinct().count();
        return new AuditInput(
                texts,
                objects,
                List.of(),
                Map.of(),
                List.of(),
                List.of(),
                List.of(),
                List.of(),
                Map.of(),
                nextUpgrade,
                List.of());
    }
}
