package aeterna.chaos.cli.bench;

import aeterna.chaos.cli.CommandProvider;
import aeterna.chaos.cli.options.CliContext;
import java.util.List;
import picocli.CommandLine;

/** Registers the benchmarks, which are in their own jar because projects that use the library do not need them. */
public final class BenchCommands implements CommandProvider {
    @Override
    public List<Object> commands(CliContext cliContext) {
        return List.of(
                new CommandLine(new BenchCommand(cliContext))
                        .addSubcommand(new BenchUpCommand())
                        .addSubcommand(new BenchProbeCommand())
                        .addSubcommand(new BenchCrashCommand())
                        .addSubcommand(new BenchZoneCommand())
                        .addSubcommand(new BenchFaultsCommand())
                        .addSubcommand(new BenchExistingClusterCommand())
                        .addSubcommand(hidden("foreign", new BenchExistingClusterCommand()))
                        .addSubcommand(new BenchAuditCommand())
                        .addSubcommand(new BenchJudgeCommand())
                        .addSubcommand(new BenchApplicationsCommand())
                        .addSubcommand(new BenchGateCommand())
                        .addSubcommand(new BenchContentionCommand())
                        .addSubcommand(new BenchCpuCommand())
                        .addSubcommand(new BenchReportCommand())
                        .addSubcommand(new BenchConsistencyCommand())
                        .addSubcommand(new BenchTransactionsCommand())
                        .addSubcommand(new BenchContainerClientCommand())
                        .addSubcommand(new BenchLedgerCommand())
                        .addSubcommand(new BenchClientsCommand())
                        .addSubcommand(new BenchFirstRunCommand()),
                new CrashSubjectCommand(cliContext));
    }

    /** A command under its earlier name. Picocli would list an alias in the help. */
    private static CommandLine hidden(String name, Object command) {
        var commandLine = new CommandLine(command).setCommandName(name);
        commandLine.getCommandSpec().usageMessage().hidden(true);
        return commandLine;
    }
}
