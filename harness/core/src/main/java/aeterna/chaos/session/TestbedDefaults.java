package aeterna.chaos.session;

import aeterna.chaos.cluster.TestbedRequest;
import aeterna.chaos.cluster.k3s.K3s;
import aeterna.chaos.format.Nearest;
import aeterna.chaos.format.RunOption;
import aeterna.chaos.format.RunOptions;
import aeterna.chaos.model.Problem;
import aeterna.chaos.model.Topology;
import aeterna.chaos.plan.BuiltInStack;
import aeterna.chaos.session.testbed.LocalTestbeds;
import aeterna.chaos.stack.Profile;
import aeterna.chaos.stack.StackDefinition;
import aeterna.chaos.stackfile.CustomPorts;
import aeterna.chaos.topology.NodeTimersFile;
import aeterna.chaos.topology.TopologyFile;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.function.Consumer;

/** The default name, topology, node timers and provider of a testbed. */
public final class TestbedDefaults {
    public static final String NAME = RunOption.NAME.form().usual();

    /** The topology's name: a file of {@code kind-config/} without its ending. */
    public static final String TOPOLOGY = "three-zones";

    /** Kubernetes' own node timers: a block of {@code kind-config/node-timers.yaml}. */
    public static final String TIMERS = "stock";

    /** Leaves the choice of the provider to the harness. */
    public static final String AUTO = "auto";

    private TestbedDefaults() {}

    /** The topology with the node ports of every stack published, so that one testbed can serve any of them. */
    public static Topology published(Topology topology) {
        return Stacks.builtIn()
                .map(BuiltInStack::definition)
                .orElseGet(() -> new StackDefinition("", List.of()))
                .publishedOn(topology, CustomPorts.all());
    }

    /**
     * The provider of that name.
     *
     * @throws Problem for a name that none has
     */
    public static String provider(String name) {
        if (name.isEmpty() || name.equals(AUTO)) {
            return K3s.NAME;
        }
        var known = new TreeSet<>(LocalTestbeds.providers());
        if (!known.contains(name)) {
            known.add(AUTO);
            throw new Problem("unknown provider '" + name + "'", Nearest.remedy(name, known));
        }
        return name;
    }

    /**
     * The request for a new testbed of the default provider.
     *
     * @param home the project directory
     * @param profile supplies the stack's default topology and node timers
     * @param topology its name or the path of its file; empty when none is named
     * @param timers empty when none are named
     * @param tell receives one line for each setting of the topology file that is changed or ignored
     * @throws Problem if a name is unknown or the topology is invalid
     */
    public static TestbedRequest request(
            Path home, Profile profile, String name, String topology, String timers, Consumer<String> tell) {
        var options = RunOptions.none()
                .with(RunOption.NAME, name)
                .with(RunOption.TOPOLOGY, topology)
                .with(RunOption.TIMERS, timers);
        return request(home, profile, options, tell);
    }

    /** A verdict must not depend on the timers that an earlier command chose, so every stack counts as stating its own. */
    private static Map<String, String> stated(Profile profile) {
        var stated = new HashMap<>(profile.testbed());
        stated.putIfAbsent("timers", TIMERS);
        return stated;
    }

    private static TestbedRequest request(
            Path home, Profile profile, Map<String, String> wanted, RunOptions options, Consumer<String> tell) {
        Stacks.builtIn().ifPresent(stack -> stack.validate(profile));
        var topology = options.text(RunOption.TOPOLOGY);
        var timers = options.text(RunOption.TIMERS);
        var provider = options.text(RunOption.PROVIDER);
        var folder = home.resolve("kind-config");
        var read = new TopologyFile(folder)
                .look(topology.isEmpty() ? wanted.getOrDefault("topology", TOPOLOGY) : topology);
        read.remarks()
                .forEach(remark -> tell.accept("topology " + read.topology().name() + ": " + remark));
        var request = new TestbedRequest(
                options.text(RunOption.NAME),
                published(read.topology()),
                new NodeTimersFile(folder.resolve("node-timers.yaml"))
                        .read(timers.isEmpty() ? wanted.getOrDefault("timers", TIMERS) : timers),
                provider(AUTO),
                new TestbedRequest.Origins(
                        origin(topology, wanted.containsKey("topology")),
                        origin(timers, wanted.containsKey("timers")),
                        TestbedRequest.SettingOrigin.DEFAULT));
        return provider.isEmpty() || provider.equals(AUTO) ? request : request.by(provider(provider));
    }

    private static TestbedRequest.SettingOrigin origin(String option, boolean stated) {
        if (!option.isEmpty()) {
            return TestbedRequest.SettingOrigin.OPTION;
        }
        return stated ? TestbedRequest.SettingOrigin.STACK : TestbedRequest.SettingOrigin.DEFAULT;
    }

    /** The testbed that the options select. */
    public static TestbedRequest request(Path home, Profile profile, RunOptions options, Consumer<String> say) {
        return request(home, profile, stated(profile), options, say);
    }

    /** The testbed that the options select, if no stack is to be deployed. It keeps the node timers of a running testbed. */
    public static TestbedRequest bare(Path home, Profile profile, RunOptions options, Consumer<String> say) {
        return request(home, profile, Map.of(), options, say);
    }
}
