package aeterna.chaos.cli.options;

import static org.assertj.core.api.Assertions.assertThat;

import aeterna.chaos.cli.Main;
import aeterna.chaos.console.Console;
import aeterna.chaos.fault.catalog.FaultCatalog;
import aeterna.chaos.model.Problem;
import aeterna.chaos.stackfile.StackSchema;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CancellationException;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

class MainTest {
    private static final String WEBSITE = "--stack examples/website/stack.yaml";

    private final ByteArrayOutputStream out = new ByteArrayOutputStream();
    private final ByteArrayOutputStream err = new ByteArrayOutputStream();

    @Command(name = "work", description = "Works.")
    static final class Work implements Runnable {
        @Option(names = "--outcome", description = "How it ends.")
        private String outcome = "well";

        @Mixin
        private ImageOptions images;

        @Parameters(arity = "0..1")
        private int number;

        @Override
        public void run() {
            var mode = images.mode();
            switch (outcome) {
                case "problem" -> throw new Problem("the disk is full", "Free some space.");
                case "defect" -> throw new IllegalStateException("number " + number + " " + mode);
                case "interrupted" -> throw new CancellationException();
                default -> {}
            }
        }
    }

    @Test
    void helpIsEverywhere() {
        assertThat(run("--help")).isZero();
        assertThat(out()).contains("work", "Works.");
        assertThat(run("work", "--help")).isZero();
        assertThat(out()).contains("Usage: ./chaos work", "--outcome", "--image-source=MODE", "Default: auto");
        assertThat(err()).isEmpty();
    }

    @Test
    void goodWorkEndsWithZero() {
        assertThat(run("work")).isZero();
        assertThat(err()).isEmpty();
    }

    @Test
    void aProblemIsTwoLines() {
        assertThat(run("work", "--outcome=problem")).isEqualTo(2);
        assertThat(err()).isEqualTo("chaos: the disk is full\n  Free some space.\n");
    }

    @Test
    void aDefectShowsItsTraceOnDemandOnly() {
        assertThat(run("work", "--outcome=defect")).isEqualTo(2);
        assertThat(err())
                .startsWith("chaos: unexpected IllegalStateException: number 0 auto\n")
                .contains("./chaos work --debug")
                .doesNotContain("at aeterna.chaos");
        assertThat(run("work", "--outcome=defect", "--debug")).isEqualTo(2);
        assertThat(err()).contains("at aeterna.chaos.cli.options.MainTest");
    }

    @Test
    void aProblemWithDebugShowsItsTraceToo() {
        assertThat(run("--debug", "work", "--outcome=problem")).isEqualTo(2);
        assertThat(err()).contains("at aeterna.chaos.cli.options.MainTest");
    }

    @Test
    void anInterruptIsCountedAsShellsDo() {
        assertThat(run("work", "--outcome=interrupted")).isEqualTo(130);
    }

    @Test
    void mistypedNamesAreAnsweredWithTheNearest() {
        assertThat(run("wrok")).isEqualTo(2);
        assertThat(err().lines())
                .containsExactly(
                        "chaos: ./chaos has no command 'wrok'", "  Did you mean work? ./chaos --help shows the usage.");
        assertThat(run("work", "--outcom=x")).isEqualTo(2);
        assertThat(err()).contains("has no option --outcom", "Did you mean --outcome?");
        assertThat(run("work", "--image-source", "offlin")).isEqualTo(2);
        assertThat(err()).contains("'offlin'", "Did you mean offline?");
    }

    @Test
    void badUsageSaysWhatAndWhere() {
        assertThat(run()).isEqualTo(2);
        assertThat(err()).startsWith("chaos: no command was specified\n");
        assertThat(run("work", "many")).isEqualTo(2);
        assertThat(err()).startsWith("chaos: ./chaos work: ").contains("many", "./chaos work --help");
        assertThat(run("work", "--outcome")).isEqualTo(2);
        assertThat(err()).startsWith("chaos: ./chaos work: missing required parameter for option '--outcome'");
        assertThat(run("work", "1", "2")).isEqualTo(2);
        assertThat(err()).contains("takes no argument '2'");
    }

    @Test
    void everyRealCommandExplainsItself() {
        var cliContext = CliContext.ofProcess();
        var names = Main.commands(cliContext).stream()
                .map(command -> command instanceof CommandLine nested ? nested : new CommandLine(command))
                .map(CommandLine::getCommandName)
                .toList();
        assertThat(names).hasSizeGreaterThan(5);
        for (String name : names) {
            out.reset();
            assertThat(new Main(console(), Main.commands(cliContext)).run(name, "--help"))
                    .as(name)
                    .isZero();
            assertThat(out()).startsWith("Usage: ./chaos " + name);
        }
    }

    private String real(String command) {
        out.reset();
        assertThat(new Main(console(), Main.commands(context())).run(command.split(" ")))
                .as(command + ": " + err())
                .isZero();
        return out();
    }

    private CliContext context() {
        var process = CliContext.ofProcess();
        return new CliContext(process.home(), process.environment(), console(), process.clock(), process.programs());
    }

    private static Stream<CommandLine> withSubcommands(CommandLine command) {
        return Stream.concat(
                Stream.of(command), command.getSubcommands().values().stream().flatMap(MainTest::withSubcommands));
    }

    /** The list of commands shows only the first line of each description. */
    @Test
    void noDescriptionIsCutInMidSentence() {
        assertThat(Main.commands(context()).stream()
                        .map(command -> command instanceof CommandLine nested ? nested : new CommandLine(command))
                        .flatMap(MainTest::withSubcommands)
                        .map(command -> command.getCommandSpec().usageMessage().description()[0]))
                .hasSizeGreaterThan(25)
                .allSatisfy(line -> assertThat(line).endsWith("."));
    }

    @Test
    void theHelpCommandPrintsWhatTheHelpOptionPrints() {
        assertThat(real("help")).isEqualTo(real("--help")).contains("--stack FILE", "  version ");
        assertThat(real("help --all run")).contains("--heal-after=");
        assertThat(real("help bench crash")).isEqualTo(real("bench crash --help"));
    }

    @Test
    void documentedSpellingsMeanTheSame() {
        assertThat(real("list flavours")).isEqualTo(real("list flavors"));
        assertThat(FaultCatalog.named("loss,packet-loss")).containsExactly("packet-loss", "packet-loss");
    }

    @Test
    void faultsAreListedForAnyStack() {
        assertThat(real("list faults")).contains("packet-loss ", "parameters: ", "witness: ");
        assertThat(real("list " + WEBSITE).lines()).contains("power-off-node").doesNotContain("partition");
        assertThat(real("list faults " + WEBSITE).lines())
                .contains("power-off-node", "partition", "freeze-pod[web]")
                .anyMatch(line -> line.startsWith("# not available: fill-volume"));
    }

    @Test
    void thePromisesAndTheSchemaArePrinted() {
        assertThat(real("list promises").lines()).contains("latency: {p99: 500ms}");
        assertThat(real("schema")).isEqualTo(StackSchema.text());
    }

    /** The real commands, which would go on to a testbed: none of these does. */
    @Test
    void whatCannotBeMeantIsRefusedBeforeAnythingIsTouched() {
        assertRefused("unknown fault 'freez-zone'", "Did you mean freeze-zone", "run --faults freez-zone");
        assertRefused("unknown scenario 'ZoneOutag'", "Did you mean ZoneOutage", "run ZoneOutag");
        assertRefused("no selected scenario is in the group 'smok'", "./chaos list shows", "run --group smok");
        assertRefused("invalid number of trials '0'", "Specify an integer from 1 to 999, or auto.", "run --trials 0");
        assertRefused(
                "--heal-after 5s is too short: removing the fault that early could hide a missed recovery time",
                "Specify 60s or more",
                "run --heal-after 5s");
        assertRefused(
                "unknown fault 'freez-zone' for this stack",
                "Did you mean freeze-zone",
                "run " + WEBSITE + " --faults freez-zone");
        assertRefused(
                "the fault lose-volume is not available: it needs a pod of a StatefulSet or an operator",
                "`./chaos list faults`",
                "run " + WEBSITE + " --faults lose-volume");

        assertRefused(
                "--try-fix patches the manifests of a custom stack", "Specify --stack FILE.", "run smoke --try-fix");
        assertRefused(
                "a dry run has no BROKEN result for --try-fix to repeat",
                "Omit",
                "run " + WEBSITE + " --try-fix --dry-run");
        assertRefused("./chaos bench has no command 'crush'", "Did you mean crash", "help bench crush");
        assertRefused("--rounds is 0", "Measure at least one round.", "bench zone --rounds 0");
    }

    @Test
    void noFixIsTriedOnAStackThatTheHarnessDoesNotDeploy(@TempDir Path directory) throws IOException {
        var command = "run --try-fix --stack " + Files.writeString(directory.resolve("stack.yaml"), """
            stack: shop
            clients: {web: {http: "web:80/"}}
            promises: {recoveryTime: 30s, redundancyTime: 3m}
            """);

        assertRefused(
                "--try-fix patches the manifests under 'deploy', and the stack file has none", "Add 'deploy'", command);
        assertRefused(
                "--try-fix replaces the stack and its data, so it cannot be used with --context",
                "Omit",
                command + " --context none");
    }

    private void assertRefused(String why, String remedy, String command) {
        err.reset();
        assertThat(new Main(console(), Main.commands(CliContext.ofProcess())).run(command.split(" ")))
                .as(command)
                .isEqualTo(2);
        assertThat(err()).startsWith("chaos: " + why + "\n  " + remedy);
    }

    private int run(String... arguments) {
        out.reset();
        err.reset();
        return new Main(console(), List.of(new Work())).run(arguments);
    }

    private Console console() {
        return new Console(
                new PrintStream(out, true, StandardCharsets.UTF_8),
                new PrintStream(err, true, StandardCharsets.UTF_8),
                false,
                100);
    }

    private String out() {
        return out.toString(StandardCharsets.UTF_8);
    }

    private String err() {
        return err.toString(StandardCharsets.UTF_8);
    }
}
