package aeterna.chaos.fault.change;

import aeterna.chaos.cluster.Testbed;
import aeterna.chaos.model.Problem;
import aeterna.chaos.process.Invocation;
import aeterna.chaos.process.Programs;
import aeterna.chaos.process.SystemPrograms;
import aeterna.chaos.yaml.Yaml;
import aeterna.chaos.yaml.YamlText;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;
import org.apache.commons.io.FileUtils;

/** Runs the user's shell commands on this machine. Each gets its own copy of the testbed's kubeconfig, and an empty home directory. */
public record TestbedShell(Testbed testbed, Path directory, String namespace, Duration timeout) {
    /** Runs a command, passes on each line of its output, and returns its exit code. */
    public int run(Programs programs, String command, Consumer<String> lines) {
        return inScratch(command, false, invocation -> programs.run(invocation, lines));
    }

    /** Runs a command with the namespace as its default, and returns its exit code. A code above the given one is a failure. */
    public int run(String command, int highestCode) {
        var output = inScratch(command, true, new SystemPrograms(System.getenv().getOrDefault("PATH", ""))::capture);
        if (output.exitCode() > highestCode) {
            throw new Problem(
                    "`" + command + "` failed with exit code " + output.exitCode()
                            + output.err()
                                    .strip()
                                    .lines()
                                    .reduce((first, last) -> last)
                                    .map(line -> ": " + line)
                                    .orElse(""),
                    "Fix the command.");
        }
        return output.exitCode();
    }

    private <T> T inScratch(String command, boolean inNamespace, Function<Invocation, T> runner) {
        try {
            var scratch = Files.createTempDirectory("aeterna-chaos-command");
            try {
                var variables = new CommandEnvironment(System.getenv())
                        .of(command, Files.createDirectory(scratch.resolve("home")));
                var kubeconfig = Files.copy(testbed.kubeconfig(), scratch.resolve("kubeconfig"))
                        .toString();
                if (inNamespace) {
                    kubeconfig =
                            Files.writeString(scratch.resolve("context"), context()) + File.pathSeparator + kubeconfig;
                    variables.put("HELM_NAMESPACE", namespace);
                }
                variables.putAll(Map.of(
                        "KUBECONFIG", kubeconfig, "CHAOS_TESTBED", testbed.name(), "CHAOS_NAMESPACE", namespace));
                return runner.apply(new Invocation(
                        List.of("sh", "-c", command),
                        Optional.of(directory),
                        variables,
                        Optional.of(timeout),
                        EnumSet.of(Invocation.LaunchOption.OWN_ENVIRONMENT, Invocation.LaunchOption.DIES_WITH_PARENT)));
            } finally {
                FileUtils.deleteQuietly(scratch.toFile());
            }
        } catch (IOException failed) {
            throw new Problem(
                    "cannot write to a temporary directory: " + failed.getMessage(), "Make it writable.", failed);
        }
    }

    /** A kubeconfig that only sets the namespace of the testbed's one context, and so holds no credentials. */
    private String context() {
        var context = new TreeMap<>(
                Yaml.read(testbed.kubeconfig()).listAt("contexts").get(0).textsAt("context"));
        context.put("namespace", namespace);
        return """
            apiVersion: v1
            kind: Config
            current-context: stack
            contexts: [{name: stack, context: %s}]
            """.formatted(YamlText.of(context));
    }
}
