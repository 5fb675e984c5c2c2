package aeterna.chaos.fault.change;

import aeterna.chaos.cluster.Testbed;
import aeterna.chaos.model.Problem;
import aeterna.chaos.process.Invocation;
import aeterna.chaos.process.SystemPrograms;
import aeterna.chaos.yaml.Yaml;
import aeterna.chaos.yaml.YamlText;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.TreeMap;

/** Runs the user's shell commands on this machine, with the testbed's kubeconfig. */
public record TestbedShell(Testbed testbed, Path directory, String namespace, Duration timeout) {
    /** The command with its directory, environment and time limit. */
    public Invocation invocation(String command) {
        return against(testbed, Invocation.of("sh", "-c", command))
                .in(directory)
                .with("CHAOS_TESTBED", testbed.name())
                .with("CHAOS_NAMESPACE", namespace)
                .atMost(timeout);
    }

    /** Points kubectl and Helm at the testbed. Inherited variables would select another cluster or user in spite of KUBECONFIG. */
    static Invocation against(Testbed testbed, Invocation command) {
        var pointed =
                command.with("KUBECONFIG", testbed.kubeconfig().toAbsolutePath().toString());
        for (var setting :
                List.of("CONTEXT", "APISERVER", "TOKEN", "CAFILE", "ASUSER", "ASGROUPS", "TLS_SERVER_NAME")) {
            pointed = pointed.with("HELM_KUBE" + setting, "");
        }
        return pointed;
    }

    /** Runs a command with the namespace as its default, and returns its exit code. A code above the given one is a failure. */
    public int run(String command, int highestCode) {
        try {
            var context = Files.createTempFile("chaos-context", ".yaml");
            try {
                Files.writeString(context, context());
                var output = new SystemPrograms(System.getenv().getOrDefault("PATH", ""))
                        .capture(invocation(command)
                                .with(
                                        "KUBECONFIG",
                                        context
                                                + File.pathSeparator
                                                + testbed.kubeconfig().toAbsolutePath())
                                .with("HELM_NAMESPACE", namespace));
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
            } finally {
                Files.deleteIfExists(context);
            }
        } catch (IOException unwritable) {
            throw new UncheckedIOException(unwritable);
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
