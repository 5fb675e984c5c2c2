package aeterna.chaos.cli.parallel;

import aeterna.chaos.cli.options.CliContext;
import aeterna.chaos.cli.options.ExitCode;
import aeterna.chaos.explore.FindingFiles;
import aeterna.chaos.model.Verdict;
import aeterna.chaos.report.CatalogueNames;
import aeterna.chaos.report.Report;
import aeterna.chaos.report.output.ConsoleResults;
import aeterna.chaos.report.shard.SearchShard;
import aeterna.chaos.report.shard.ShardSet;
import aeterna.chaos.wiring.RunReporter;
import java.util.Optional;

/** Reports the shards of a search as one. */
public record MergedSearch(CliContext cliContext) {

    /**
     * Returns the exit code. A finding counts even if its shard crashed later.
     *
     * @param merged empty if no shard has a history
     */
    public int report(ShardSet shards, Optional<Report> merged) {
        var out = cliContext.out();
        merged.ifPresent(report -> RunReporter.publish(
                new RunReporter(cliContext.home()).describe(report, CatalogueNames.NONE, Optional.empty()),
                cliContext.console(),
                new ConsoleResults(cliContext.console().layout(), false, cliContext.out()::println),
                false));
        var searches = shards.searches();
        searches.forEach((shard, search) -> {
            out.println("shard " + shard + ", seed " + search.seed() + ": " + search.result());
            for (var finding : search.findings()) {
                out.println("  " + finding.name() + ":");
                finding.facts().forEach(fact -> out.println("    " + fact));
                merged.map(report -> new FindingFiles(SearchShard.findingsIn(report.folder(), shard), finding.run()))
                        .ifPresent(files -> out.println("    replay: " + files.replay(finding.name())));
            }
        });
        var incomplete = shards.incomplete();
        incomplete.forEach(line -> out.println("INCOMPLETE: " + line));
        if (searches.values().stream()
                .anyMatch(search ->
                        search.verdict() == Verdict.BROKEN || !search.findings().isEmpty())) {
            return ExitCode.FOUND;
        }
        return incomplete.isEmpty() && merged.isPresent() ? ExitCode.OK : ExitCode.UNPROVEN;
    }
}
