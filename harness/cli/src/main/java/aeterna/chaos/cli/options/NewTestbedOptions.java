package aeterna.chaos.cli.options;

import aeterna.chaos.aeterna.deploy.RealFlavours;
import aeterna.chaos.aeterna.plan.FlavourResolver;
import aeterna.chaos.cluster.TestbedRequest;
import aeterna.chaos.format.RunOption;
import aeterna.chaos.image.ImageMode;
import aeterna.chaos.plan.FlavourChoice;
import aeterna.chaos.session.Harness;
import aeterna.chaos.session.StackRequest;
import aeterna.chaos.session.TestbedDefaults;
import aeterna.chaos.session.TestbedSetup;
import aeterna.chaos.stack.Profile;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import picocli.CommandLine.Mixin;

/** The options for creating a testbed; used as a picocli mixin. */
public final class NewTestbedOptions extends DeclaredOptions {
    @Mixin
    private TestbedOptions testbed;

    @Mixin
    private ImageOptions images;

    public NewTestbedOptions() {
        super(
                RunOption.TOPOLOGY,
                RunOption.TIMERS,
                RunOption.PROVIDER,
                RunOption.FLAVOR,
                RunOption.IMAGE,
                RunOption.OPERATOR);
    }

    /** Where images come from. */
    public ImageMode mode() {
        return images.mode();
    }

    /** The replacements for the stack's images. */
    Map<String, String> namedImages() {
        return values().pairs(RunOption.IMAGE);
    }

    /** The flavours of the components. */
    public FlavourChoice flavours(Path home) {
        var choice = FlavourChoice.of(values());
        FlavourResolver.of(choice).check(RealFlavours.read(home.resolve("stack")));
        return choice;
    }

    /**
     * The command line that selects the same testbed again.
     *
     * @param what the option that selects the stack
     */
    public List<String> again(Path launcher, TestbedRequest request, String what) {
        var topology = values().text(RunOption.TOPOLOGY);
        var timers = values().text(RunOption.TIMERS);
        return Stream.of(
                        launcher.toString(),
                        "up",
                        what,
                        "--name=" + testbed.name(),
                        topology.isEmpty() ? "" : "--topology=" + topology,
                        timers.isEmpty() ? "" : "--timers=" + timers,
                        "--provider=" + request.provider(),
                        "--image-source=" + images.mode())
                .filter(word -> !word.isEmpty())
                .toList();
    }

    /**
     * The requested testbed.
     *
     * @param profile supplies the defaults
     */
    public TestbedRequest request(CliContext cliContext, Profile profile) {
        return TestbedDefaults.request(cliContext.home(), profile, values(), cliContext.out()::println);
    }

    /** The requested testbed, if no stack is selected. */
    public TestbedRequest bare(CliContext cliContext, Profile profile) {
        return TestbedDefaults.bare(cliContext.home(), profile, values(), cliContext.out()::println);
    }

    public Harness harness(CliContext cliContext) {
        return new Harness(
                cliContext.home(), testbed.name(), images.mode(), cliContext.programs(), cliContext.environment());
    }

    /** Creates nothing yet. */
    public TestbedSetup setup(CliContext cliContext, TestbedRequest request, StackRequest stack) {
        return new TestbedSetup(
                harness(cliContext),
                request,
                stack,
                cliContext.clock(),
                cliContext.progress(),
                cliContext.out()::println);
    }
}
