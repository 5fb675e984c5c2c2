package aeterna.chaos.cli;

import java.util.List;
import picocli.CommandLine;

/** Registers the benchmarks, which are in their own jar because projects that use the library do not need them. */
public final class BenchCommands implements CommandProvider {
    @Override
    public List<Object> commands(CliContext cliContext) {
        return List.of(
                new CommandLine(new BenchCommand())
                        .addSubcommand(new BenchUpCommand(cliContext))
                        .addSubcommand(new BenchProbeCommand(cliContext))
                        .addSubcommand(new BenchCrashCommand(cliContext))
                        .addSubcommand(new BenchZoneCommand(cliContext))
                        .addSubcommand(new BenchFaultsCommand(cliContext))
                        .addSubcommand(new BenchForeignCommand(cliContext))
                        .addSubcommand(new BenchAuditCommand(cliContext))
                        .addSubcommand(new BenchJudgeCommand(cliContext))
                        .addSubcommand(new BenchFirstRunCommand(cliContext)),
                new CrashSubjectCommand(cliContext));
    }
}
