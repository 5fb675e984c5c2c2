package aeterna.chaos.custom.connect;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import aeterna.chaos.cluster.Testbed;
import aeterna.chaos.cluster.UserContainers;
import aeterna.chaos.cluster.UserProgram;
import aeterna.chaos.custom.deploy.CustomManifests;
import aeterna.chaos.fakes.FakeCluster;
import aeterna.chaos.fakes.ForeignTestbed;
import aeterna.chaos.model.Entry;
import aeterna.chaos.model.Op;
import aeterna.chaos.model.Promise;
import aeterna.chaos.model.RunEvent;
import aeterna.chaos.own.OwnStack;
import aeterna.chaos.stack.StackSettings;
import aeterna.chaos.stackfile.StackFile;
import aeterna.chaos.time.SimulatedTime;
import aeterna.chaos.yaml.Yaml;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** The example's stack file, from the parser to the containers that it starts. */
class UserWorkloadsTest implements UserContainers {
    private static final StackFile FILE = StackFile.read(Path.of("examples/container-client/stack.yaml"));

    private final SimulatedTime time = new SimulatedTime();
    private final FakeCluster cluster = new FakeCluster();
    private final List<ContainerRequest> started = new ArrayList<>();
    private final Set<String> stored = new HashSet<>();
    private int running;

    @Override
    public UserProgram program(ContainerRequest request) {
        return listener -> {
            started.add(request);
            running++;
            var password = request.environment().getOrDefault("PASSWORD", "");
            listener.stderr(("login with " + password + "\n").getBytes(UTF_8));
            if (request.command().getLast().contains("verify")) {
                listener.exited(0);
            }
            return new UserProgram.RunningProgram() {
                @Override
                public void send(String line) {
                    var key = line.substring(line.indexOf(' ') + 1);
                    var copies = line.startsWith("find") ? ",\"copies\":" + (stored.contains(key) ? 1 : 0) : "";
                    if (line.startsWith("write")) {
                        stored.add(key);
                    }
                    var result = "{\"key\":\"" + key + "\",\"start\":0,\"end\":0,\"outcome\":\"ok\"" + copies + "}\n";
                    var printed = !password.isEmpty() && key.endsWith("5")
                            ? result.replace("\"ok\"", "\"fail\",\"error\":\"denied: " + password + "\"")
                            : result;
                    time.at(time.nanos(), () -> listener.stdout(printed.getBytes(UTF_8)));
                }

                @Override
                public void close() {
                    running--;
                }
            };
        };
    }

    @Override
    public UserProgram relay() {
        throw new UnsupportedOperationException();
    }

    @Override
    public List<String> existing() {
        throw new UnsupportedOperationException();
    }

    @Override
    public List<String> removeAll() {
        throw new UnsupportedOperationException();
    }

    private OwnStack stack(StackFile file) {
        cluster.objects.put(
                "Service/store", "{\"spec\": {\"clusterIP\": \"10.43.0.7\", \"ports\": [{\"port\": 7000}]}}");
        var testbed = (Testbed) Proxy.newProxyInstance(
                getClass().getClassLoader(),
                new Class<?>[] {Testbed.class},
                (proxy, method, arguments) -> switch (method.getName()) {
                    case "cluster" -> cluster;
                    case "disposable" -> true;
                    case "userContainers" -> Optional.of(this);
                    default -> method.invoke(new ForeignTestbed(cluster), arguments);
                });
        return new OwnStack(
                file,
                new CustomManifests(List.of()),
                Map.of("busybox:1.37.0", "substitute"),
                new StackSettings(testbed, OwnStack.profile(file), Map.of(), time));
    }

    @Test
    void theStacksClientsIncludeTheLoadTheContainerClientAndTheCheck() {
        var entries = new ArrayList<Entry>();
        try (var clients = stack(FILE).clients().start(time, entries::add)) {
            time.pass(Duration.ofSeconds(1));
        }

        assertThat(started).extracting(ContainerRequest::interactive).containsExactly(false, true, true, false);
        assertThat(started).extracting(ContainerRequest::image).containsOnly("substitute");
        assertThat(started.get(1).environment())
                .isEqualTo(Map.of("CHAOS_HOST", "10.43.0.7", "CHAOS_PORT", "7000", "CHAOS_DEADLINE", "1"));
        assertThat(entries)
                .filteredOn(entry -> entry instanceof Op op && op.acknowledged())
                .hasSizeGreaterThan(9);
        assertThat(entries).hasAtLeastOneElementOfType(RunEvent.CheckEvaluated.class);
        assertThat(running).isZero();
        assertThat(FILE.allPromises()).extracting(Promise::id).contains("noDataLoss", "check.no-empty-records");
    }

    @Test
    void aSecretThatAContainerPrintsIsNotRecorded() {
        cluster.objects.put("Secret/db", "data: {password: aHVudGVyMg==}");
        var file = StackFile.read(
                Yaml.parse("stack.yaml", """
                    stack: keystore
                    clients: {orders: {%1$s, command: client}}
                    load: {readers: {%1$s, command: load}}
                    checks: {intact: {%1$s, command: verify}}
                    promises: {recoveryTime: 30s, redundancyTime: 2m}
                    """.formatted("image: busybox, env: {PASSWORD: {secret: db, key: password}}")),
                Path.of("."));
        var entries = new ArrayList<Entry>();
        try (var clients = stack(file).clients().start(time, entries::add)) {
            time.pass(Duration.ofSeconds(1));
            clients.stop();
        }

        assertThat(started).allMatch(request -> request.environment().containsValue("hunter2"));
        assertThat(entries.toString())
                .doesNotContain("hunter2")
                .contains(
                        "denied: [redacted]",
                        "stopped (last output: login with [redacted])",
                        "code 0 (last output: login with [redacted])");
    }
}
