package aeterna.chaos.cli.bench;

import aeterna.chaos.cli.CommandProvider;
import aeterna.chaos.cli.options.CliContext;
import java.util.List;
import picocli.CommandLine;

/** Registers the benchmarks, which exist only in a checkout. */
public final class BenchCommands implements CommandProvider {
    @Override
    public List<Object> commands(CliContext cliContext) {
        return List.of(
                new CommandLine(new BenchCommand(cliContext))
                        .addSubcommand(new BenchUpCommand())
                        .addSubcommand(new BenchProbeCommand())
                        .addSubcommand(new BenchCrashCommand())
                        .addSubcommand(new BenchZoneCommand())
                        .addSubcommand(new BenchAuditCommand())
                        .addSubcommand(new BenchJudgeCommand())
                        .addSubcommand(new BenchApplicationsCommand())
                        .addSubcommand(new BenchGateCommand())
                        .addSubcommand(new BenchContentionCommand())
                        .addSubcommand(new BenchCpuCommand())
                        .addSubcommand(new BenchPullRequestCommand())
                        .addSubcommand(new BenchConsistencyCommand())
                        .addSubcommand(new BenchContainerClientCommand())
                        .addSubcommand(new BenchClientsCommand())
                        .addSubcommand(new BenchFirstRunCommand()),
                new CrashSubjectCommand(cliContext));
    }
}
