package aeterna.chaos.cli.audit;

import aeterna.chaos.audit.AuditInput;
import aeterna.chaos.audit.input.AuditRenderer;
import aeterna.chaos.audit.input.InputFiles;
import aeterna.chaos.audit.input.InputReader;
import aeterna.chaos.audit.input.InputReader.DeployedSource;
import aeterna.chaos.manifest.ChartCapabilities;
import aeterna.chaos.manifest.SourceFormat;
import aeterna.chaos.model.Problem;
import aeterna.chaos.process.Programs;
import aeterna.chaos.stackfile.DeployStep.ApplyStep;
import aeterna.chaos.stackfile.DeployStep.GitOpsStep;
import aeterna.chaos.stackfile.ManifestSource;
import aeterna.chaos.stackfile.StackFile;
import aeterna.chaos.yaml.Yaml;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The sources of a stack file as the input of an audit. The audit is about production, so {@code omit} and {@code secrets} do not apply.
 *
 * @param directory where the paths of findings start
 */
record AuditedStack(StackFile file, Programs programs, Path directory) {
    /** Whether a path is a stack file rather than manifests. One that cannot be read is left to the audit, which reports that. */
    static boolean isOne(Path path) {
        try {
            return Files.isRegularFile(path)
                    && path.toFile().length() <= StackFile.MAX_BYTES
                    && Yaml.readAll(path).stream()
                            .limit(1)
                            .anyMatch(root ->
                                    root.textAt("stack").isPresent() && root.has("clients") && !root.has("kind"));
        } catch (Problem unreadable) {
            return false;
        }
    }

    AuditInput read() {
        var deploy = file.source()
                .orElseThrow(() -> new Problem(
                        file.location() + " has no 'deploy' key, so it names no manifests",
                        "Audit the running stack with --context NAME --namespace " + file.namespace() + "."));
        var sources = new ArrayList<DeployedSource>();
        var skipped = new ArrayList<String>();
        for (var step : deploy.steps()) {
            if (step instanceof ApplyStep apply && apply.source().isPresent()) {
                sources.add(source(apply, apply.source().get()));
            } else if (step instanceof GitOpsStep gitOps) {
                var renderer = new AuditRenderer(
                        programs,
                        file.namespace(),
                        List.of(),
                        List.of(),
                        ChartCapabilities.ofTestbed(),
                        Map.of(),
                        Optional.empty());
                sources.add(new DeployedSource(search(gitOps.path()), renderer, Optional.empty()));
            } else {
                skipped.add(step.place().place()
                        + (step instanceof ApplyStep
                                ? ": the audit downloads no manifests"
                                : ": the audit runs no command"));
            }
        }
        return InputReader.readDeployed(sources).withGaps(skipped, List.of());
    }

    private DeployedSource source(ApplyStep step, ManifestSource source) {
        var remote =
                source.remote().map(chart -> Map.of(chart.toString(), chart)).orElse(Map.of());
        var namespace = step.namespace().orElse(file.namespace());
        var renderer = new AuditRenderer(
                programs,
                namespace,
                source.values(),
                source.set(),
                ChartCapabilities.ofTestbed().with(source.apiVersions()),
                remote,
                Optional.of(step.release().orElse(file.name())));
        var files = switch (source.kind()) {
            case MANIFESTS -> InputFiles.deployed(directory, source.path());
            case KUSTOMIZE -> search(SourceFormat.kustomizationIn(source.path()).orElse(source.path()));
            case HELM ->
                remote.isEmpty()
                        ? search(source.path())
                        : InputFiles.of(directory, List.copyOf(remote.keySet()), remote.keySet());
        };
        return new DeployedSource(files, renderer, Optional.of(namespace));
    }

    private InputFiles search(Path path) {
        return InputFiles.of(directory, List.of(path.toAbsolutePath().toString()), Set.of());
    }
}
