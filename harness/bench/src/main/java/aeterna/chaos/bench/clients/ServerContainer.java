package aeterna.chaos.bench.clients;

import aeterna.chaos.client.EndpointSpec;
import aeterna.chaos.custom.connect.ClientSecrets;
import aeterna.chaos.model.Problem;
import aeterna.chaos.process.Invocation;
import aeterna.chaos.process.Programs;
import aeterna.chaos.stackfile.ClientSpec;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;

/** A running {@link BenchServer}, published on loopback ports. */
public final class ServerContainer implements AutoCloseable {
    private static final String HOST = "127.0.0.1";

    private final Programs programs;
    private final BenchServer server;
    private final String password = UUID.randomUUID().toString();
    private final String name = "aeterna-chaos-bench-" + UUID.randomUUID();

    /** @param lifetime after this time the container removes itself, in case the benchmark is killed */
    public ServerContainer(Programs programs, BenchServer server, String image, Duration lifetime) {
        this.programs = programs;
        this.server = server;
        var run = new ArrayList<>(List.of("run", "--detach", "--rm", "--name", name, "--env", "PASSWORD=" + password));
        server.ports().forEach(port -> run.addAll(List.of("--publish", HOST + "::" + port)));
        run.addAll(List.of(
                "--entrypoint",
                "timeout",
                image,
                "--signal=KILL",
                lifetime.toSeconds() + "s",
                "sh",
                "-c",
                server.script()));
        docker(run);
    }

    /** The client's settings. Whatever host the server advertises, it is this container. */
    public EndpointSpec endpoint(ClientSpec client) {
        var published = new HashMap<Integer, Integer>();
        for (var port : server.ports()) {
            var binding = docker(List.of("port", name, port + "/tcp"));
            published.put(port, Integer.valueOf(binding.replaceFirst(".*:", "")));
        }
        var address = HOST + ":" + published.get(server.ports().get(0));
        return new ClientSecrets(
                        (namespace, secret) -> Map.of("username", "bench", "password", password), "default", client)
                .endpoint(address)
                .through((host, port) -> {
                    if (!published.containsKey(port)) {
                        throw new IOException("the server advertises the unpublished port " + port);
                    }
                    return new InetSocketAddress(
                            InetAddress.getByAddress(new byte[] {127, 0, 0, 1}), published.get(port));
                })
                .at(address);
    }

    private String docker(List<String> arguments) {
        var output = programs.capture(Invocation.of("docker").and(arguments).atMost(Duration.ofMinutes(1)));
        if (!output.ok()) {
            throw new Problem(
                    "docker " + arguments.get(0) + " failed for the " + server.name() + " server: " + output.err(),
                    "Run `./chaos doctor` to check Docker.");
        }
        return output.out();
    }

    @Override
    public void close() {
        docker(List.of("rm", "--force", "--volumes", name));
    }
}
