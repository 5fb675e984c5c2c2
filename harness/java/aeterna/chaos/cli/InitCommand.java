package aeterna.chaos.cli;

import aeterna.chaos.model.Problem;
import aeterna.chaos.own.ManifestSource;
import aeterna.chaos.own.OwnManifests;
import aeterna.chaos.own.StackDraft;
import aeterna.chaos.own.StackFile;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Generates the stack file of a custom stack. */
@Command(
        name = "init",
        description = {
            "Generate a stack.yaml from manifests, a Helm chart or a kustomization.",
            "The file lists clients, leaders and promises. Comments mark every guess."
        },
        footer = {
            "",
            "From a cluster: kubectl get deploy,sts,svc,secrets -n shop -o yaml | ./chaos init -",
            "Then: ./chaos run --stack stack.yaml"
        })
final class InitCommand implements Runnable {
    private static final String STANDARD_STREAM = "-";

    private final CliContext cliContext;

    @Parameters(
            paramLabel = "FILE|DIRECTORY|-",
            description =
                    "Manifests, a Helm chart, or a directory with a kustomization.yaml. Use - to read the objects of"
                            + " a running stack from standard input.")
    private String source;

    @Option(
            names = "--stack-name",
            paramLabel = "NAME",
            description =
                    "The name of the stack and of its Helm release (default: the directory's name, or the namespace"
                            + " for standard input).")
    private String name;

    @Option(
            names = {"-f", "--values"},
            paramLabel = "FILE",
            description = "A values file for the chart. Repeatable.")
    private List<Path> values = new ArrayList<>();

    @Option(
            names = "--set",
            paramLabel = "KEY=VALUE",
            description = "A value for the chart, as for Helm's --set. Repeatable.")
    private List<String> set = new ArrayList<>();

    @Option(
            names = {"-o", "--output"},
            paramLabel = "FILE",
            defaultValue = "stack.yaml",
            description = "The file to write, or - for standard output (default: ${DEFAULT-VALUE}).")
    private String output;

    @Option(names = "--force", description = "Overwrite an existing file.")
    private boolean force;

    InitCommand(CliContext cliContext) {
        this.cliContext = cliContext;
    }

    @Override
    public void run() {
        var target = Path.of(output).toAbsolutePath().normalize();
        if (!output.equals(STANDARD_STREAM) && Files.exists(target) && !force) {
            throw new Problem(
                    output + " already exists", "Choose another file with --output, or overwrite it with --force.");
        }
        checkArguments();
        var directory = Optional.ofNullable(target.getParent()).orElse(target);
        var draft = source.equals(STANDARD_STREAM) ? fromInput() : fromFiles(directory);
        var text = draft.verifiedText(directory, schema(directory), cliContext.programs());
        if (output.equals(STANDARD_STREAM)) {
            cliContext.console().out().print(text);
            return;
        }
        try {
            Files.writeString(target, text);
        } catch (IOException refused) {
            throw new Problem("cannot write " + output, "Check that its directory exists and is writable.", refused);
        }
        cliContext
                .console()
                .out()
                .println("Wrote " + output + ". Review its comments, then run: ./chaos run --stack " + output);
    }

    private void checkArguments() {
        if (!source.equals(STANDARD_STREAM) && !Files.exists(Path.of(source))) {
            throw new Problem(source + " does not exist", "Specify manifests, a Helm chart or a kustomization.");
        }
        if (!(values.isEmpty() && set.isEmpty())
                && ManifestSource.Kind.of(Path.of(source)) != ManifestSource.Kind.HELM) {
            throw new Problem(
                    "--values and --set apply only to a Helm chart",
                    "Remove them, or specify a directory with a Chart.yaml.");
        }
    }

    /** A relative path within a checkout, so that the file can be committed there; otherwise a file URL. */
    private String schema(Path directory) {
        var schema = cliContext.home().resolve("docs/stack.schema.json");
        var relative = directory.relativize(schema).toString();
        return directory.startsWith(cliContext.home()) && !relative.contains(" ")
                ? relative
                : schema.toUri().toString();
    }

    private StackDraft fromInput() {
        try {
            var manifests =
                    OwnManifests.parse("standard input", new String(System.in.readAllBytes(), StandardCharsets.UTF_8));
            return new StackDraft(
                    named(StackDraft.namespaceOf(manifests).orElse("stack")), Optional.empty(), manifests);
        } catch (IOException brokenOff) {
            throw new Problem(
                    "cannot read standard input", "Save the manifests to a file, and specify that.", brokenOff);
        }
    }

    private StackDraft fromFiles(Path directory) {
        var from = Path.of(source).toAbsolutePath().normalize();
        var deploy = StackDraft.deployKey(from, values, set, directory);
        var packaged = from.toString().endsWith(".tgz");
        var namesake = Files.isDirectory(from) || packaged
                ? from
                : Optional.ofNullable(from.getParent()).orElse(from);
        var stack = named(String.valueOf(namesake.getFileName()).replaceFirst("(-v?\\d.*)?\\.tgz$", ""));
        try {
            return new StackDraft(
                    stack,
                    Optional.of(deploy),
                    OwnManifests.of(StackFile.source(deploy, directory), stack, cliContext.programs()));
        } catch (Problem unreadable) {
            // The 'deploy' key is not in a file yet, so its position means nothing to the user.
            var message = unreadable.getMessage().replaceFirst("^deploy:1: ", "");
            throw new Problem(
                    message,
                    unreadable.remedy()
                            + (message.startsWith("helm failed")
                                    ? " Pass required values with --values or --set."
                                    : ""),
                    unreadable);
        }
    }

    private String named(String otherwise) {
        return StackDraft.validName(name == null ? otherwise : name);
    }
}
