package aeterna.chaos.manifest;

import aeterna.chaos.format.Shell;
import aeterna.chaos.model.Problem;
import aeterna.chaos.process.Invocation;
import aeterna.chaos.process.Programs;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;

/** Runs the programs that render manifests. */
public final class RenderCommand {
    private static final Duration TIMEOUT = Duration.ofMinutes(2);
    private static final int ERROR_LINES = 8;

    private RenderCommand() {}

    /** Builds a kustomization. Throws a {@link Problem} if the program is missing or fails. */
    public static String kustomize(Programs programs, Path directory, String... options) {
        var path = directory.toAbsolutePath().toString();
        var invocation = (programs.find("kustomize").isPresent()
                        ? Invocation.of("kustomize", "build", path)
                        : Invocation.of("kubectl", "kustomize", path))
                .and(List.of("--enable-helm"))
                .and(List.of(options));
        var shown = Shell.line(invocation.command()).replaceAll(" --helm-api-versions=\\S+", "");
        return output(
                programs,
                invocation,
                directory.toString(),
                error -> error.matches("(?s).*(helm version|requires helm V3).*")
                        ? "'helmCharts' needs helm on the PATH. With Helm 4, use Kustomize 5.8.1 or later."
                        : "To reproduce the error, run `" + shown + "`.");
    }

    /** How to render a file that configures Skaffold or helmfile; empty for any other file. */
    public static Optional<Problem> ofOtherTool(String file) {
        return Pattern.compile("(?:^|/)(skaffold|helmfile)\\.ya?ml(\\.gotmpl)?$")
                .matcher(file)
                .results()
                .findFirst()
                .map(tool -> new Problem(
                        file + " must be rendered first",
                        "Run `"
                                + (tool.group(1).equals("skaffold")
                                        ? "skaffold render --digest-source=tag"
                                        : "helmfile template --include-crds")
                                + " -f " + Shell.quote(file) + " > rendered.yaml`, and specify that file."));
    }

    /** @param remedy gives the fix for the program's error output */
    static String output(Programs programs, Invocation invocation, String source, UnaryOperator<String> remedy) {
        var program = invocation.program();
        if (programs.find(program).isEmpty()) {
            throw new Problem(
                    "cannot render " + source + ": "
                            + (program.equals("helm") ? "helm is not" : "neither kustomize nor kubectl is")
                            + " on the PATH",
                    "Install it, or render the manifests yourself and specify that file.");
        }
        var output = programs.capture(invocation.atMost(TIMEOUT));
        if (!output.ok()) {
            throw HelmTemplate.secretsIn(invocation.command())
                    .of(new Problem(
                            program + " failed to render " + source + ": " + shortened(output.err()),
                            remedy.apply(output.err())));
        }
        return output.out();
    }

    /** Helm 4 gives the reason last, after the templates that led to it. */
    public static String shortened(String errors) {
        var lines =
                new ArrayList<>(errors.lines().filter(line -> !line.isBlank()).toList());
        if (lines.size() > ERROR_LINES + 1) {
            lines.subList(ERROR_LINES / 2, lines.size() - ERROR_LINES / 2).clear();
            lines.add(ERROR_LINES / 2, "…");
        }
        return String.join("\n    ", lines).replace('\t', ' ');
    }
}
