package aeterna.chaos.cli.options;

import aeterna.chaos.aeterna.deploy.RealFlavours;
import aeterna.chaos.aeterna.plan.FlavourResolver;
import aeterna.chaos.cluster.TestbedRequest;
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
import picocli.CommandLine.Option;

/** The options for creating a testbed; used as a picocli mixin. */
public final class NewTestbedOptions {
    @Mixin
    private TestbedOptions testbed;

    @Mixin
    private ImageOptions images;

    @Option(
            names = "--topology",
            paramLabel = "NAME|FILE",
            defaultValue = "${sys:chaos.topology:-}",
            description =
                    "The testbed's zones and nodes: a name in kind-config/, or a kind configuration file (default: from"
                            + " the profile, otherwise " + TestbedDefaults.TOPOLOGY + ").")
    private String topology;

    @Option(
            names = "--timers",
            paramLabel = "NAME",
            defaultValue = "${sys:chaos.timers:-}",
            description =
                    "Node failure detection timers from kind-config/node-timers.yaml: stock (Kubernetes defaults) or tuned"
                            + " (default: nodeTimers in the stack file, or from the profile, otherwise "
                            + TestbedDefaults.TIMERS + ").")
    private String timers;

    @Option(
            names = "--provider",
            paramLabel = "NAME",
            defaultValue = "${sys:chaos.provider:-" + TestbedDefaults.AUTO + "}",
            description = "The Kubernetes distribution: k3s, kind, or auto for k3s (default: ${DEFAULT-VALUE}).")
    private String provider;

    @Option(
            names = "--flavor",
            paramLabel = "COMPONENT=FLAVOR",
            description =
                    "The source of a component's images: real (upstream image), offline (locally built image or substitute)"
                            + " or auto. See ./chaos list flavors.")
    private Map<String, String> flavours = Map.of();

    @Option(names = "--flavour", paramLabel = "COMPONENT=FLAVOUR", hidden = true)
    private Map<String, String> releasedSpelling = Map.of();

    @Option(
            names = "--image",
            paramLabel = "NAME=REFERENCE",
            description = "Replace a pinned upstream image, or the image NAME in the manifests of a custom stack.")
    private Map<String, String> upstreamImages = Map.of();

    @Option(
            names = "--operator",
            paramLabel = "COMPONENT=SOURCE",
            description = "The URL or file of an upstream operator's manifest.")
    private Map<String, String> operators = Map.of();

    /** Where images come from. */
    public ImageMode mode() {
        return images.mode();
    }

    /** The replacements for the stack's images. Options override system properties. */
    Map<String, String> namedImages() {
        return FlavourChoice.of(System.getProperties())
                .with(new FlavourChoice(Map.of(), upstreamImages, Map.of()))
                .images();
    }

    /** The flavours of the components. Options override system properties, and {@code --flavor} overrides {@code --flavour}. */
    public FlavourChoice flavours(Path home) {
        var choice = FlavourChoice.of(System.getProperties())
                .with(new FlavourChoice(releasedSpelling, Map.of(), Map.of()))
                .with(new FlavourChoice(flavours, upstreamImages, operators));
        FlavourResolver.of(choice).check(RealFlavours.read(home.resolve("stack")));
        return choice;
    }

    /**
     * The command line that selects the same testbed again.
     *
     * @param what the option that selects the stack
     */
    public List<String> again(Path launcher, TestbedRequest request, String what) {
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
        return TestbedDefaults.request(
                        cliContext.home(), profile, testbed.name(), topology, timers, cliContext.out()::println)
                .by(TestbedDefaults.provider(provider));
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
