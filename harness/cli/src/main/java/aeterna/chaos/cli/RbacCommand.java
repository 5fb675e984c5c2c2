package aeterna.chaos.cli;

import aeterna.chaos.cli.help.Advanced;
import aeterna.chaos.cli.help.Example;
import aeterna.chaos.cli.options.CliContext;
import aeterna.chaos.cli.options.ContextOption;
import aeterna.chaos.cli.options.CustomStackOption;
import aeterna.chaos.cluster.existing.Grant;
import aeterna.chaos.model.Problem;
import aeterna.chaos.session.CustomRequest;
import aeterna.chaos.session.ExistingCluster;
import aeterna.chaos.stackfile.StackFile;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Prints the RBAC manifest that a run in an existing cluster needs. */
@Advanced
@Command(
        name = "rbac",
        description = {
            "Print the minimal RBAC manifest for a run in an existing cluster.",
            "The command applies nothing. The cluster owner applies the manifest."
        })
@Example(
        does = "Save the permissions for your stack's default faults",
        with = "--context staging --stack stack.yaml > grant.yaml")
final class RbacCommand implements Runnable {
    private final CliContext cliContext;

    @Parameters(
            arity = "0..*",
            paramLabel = "FAULT",
            description = "The faults to allow (default: all). ./chaos list --context lists them.")
    private List<String> faults = List.of();

    @Mixin
    private ContextOption context;

    @Mixin
    private CustomStackOption own;

    @Option(
            names = "--for",
            paramLabel = "USER",
            description =
                    "The user or group that gets the permissions, such as jane, system:serviceaccount:ci:chaos or group:testers"
                            + " (default: the context's user).")
    private String user;

    RbacCommand(CliContext cliContext) {
        this.cliContext = cliContext;
    }

    @Override
    public void run() {
        var file = StackFile.read(own.file().orElseThrow(ContextOption::noStack));
        var scope = ExistingCluster.scope(new CustomRequest(file, faults));
        if (scope.removals().isEmpty()) {
            throw new Problem(
                    "none of these faults can run in an existing cluster: " + String.join(", ", faults),
                    "Specify faults such as kill-pod-gracefully, kill-leader or evict-node, or omit them to select all.");
        }
        cliContext.out().print(new Grant(user == null ? currentUser() : user, scope).manifest());
    }

    private String currentUser() {
        try (var api = context.cluster(cliContext).connect()) {
            return api.ask(api.access()::user)
                    .orElseThrow(() -> new Problem(
                            "the API server did not report the context's user", "Specify the user with --for."));
        }
    }
}
