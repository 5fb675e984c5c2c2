package aeterna.chaos.cli.bench;

import aeterna.chaos.bench.PeakMemory;
import aeterna.chaos.bench.clients.BenchServer;
import aeterna.chaos.bench.clients.ClientThroughput;
import aeterna.chaos.bench.clients.ServerContainer;
import aeterna.chaos.cli.help.Example;
import aeterna.chaos.client.protocol.ExtensionEndpoint;
import aeterna.chaos.image.ImageMode;
import aeterna.chaos.model.Problem;
import aeterna.chaos.stackfile.ClientSection;
import aeterna.chaos.yaml.Yaml;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Measures the clients of databases, queues and streams against real servers. */
@Command(
        name = "clients",
        description =
                "Send 500 operations a second through each client to a real server, and measure the harness's memory.",
        footer = {
            "",
            "Needs Linux and Docker on this machine, and builds the offline images of the servers. Each client takes 20 s after its"
                    + " server has started. Half of a store's operations are writes. The http client logs in, saves ids, and"
                    + " sends twice as many. Targets: 99 %% of the operations succeed,"
                    + " every acknowledged write is read back, and the peak resident memory stays under 512 MB. The clients share one"
                    + " process, so each peak includes the earlier clients.",
            "Exit code: 0 all targets are met, 1 a target is missed, 2 usage or environment error."
        })
@Example(does = "Measure each client for 30 seconds", with = "--seconds 30")
final class BenchClientsCommand extends Benchmark {
    private static final long MOST_MEGABYTES = 512;

    @Parameters(
            paramLabel = "CLIENT",
            arity = "0..*",
            description =
                    "http, mysql, mongodb, kafka, amqp, redis-sentinel, redis-cluster, websocket or sse (default: all).")
    private List<String> names = List.of();

    @Option(
            names = "--seconds",
            paramLabel = "N",
            defaultValue = "15",
            description = "How long to measure after a warm-up of 5 s (default: ${DEFAULT-VALUE}).")
    private int seconds;

    @Option(
            names = "--new-connections",
            paramLabel = "N",
            defaultValue = "20",
            description = "How many operations a second open a new connection (default: ${DEFAULT-VALUE}).")
    private int fresh;

    @Override
    public Integer call() throws InterruptedException {
        requireAtLeast(1, "--seconds", seconds);
        if (fresh < 1 || fresh >= ClientThroughput.RATE) {
            throw new Problem("--new-connections is " + fresh, "Specify 1 to " + (ClientThroughput.RATE - 1) + ".");
        }
        var servers = names.isEmpty()
                ? BenchServer.ALL
                : names.stream().map(BenchClientsCommand::server).toList();
        var images = cliContext()
                .images(ImageMode.OFFLINE)
                .ensure(
                        servers.stream().map(BenchServer::image).distinct().toList(),
                        cliContext().progress());
        var all = true;
        for (var server : servers) {
            var result = measure(server, images.get(server.image()).reference());
            var peak = PeakMemory.ownMegabytes(clock());
            all &= target(
                    result.sustained() && peak < MOST_MEGABYTES,
                    server.name() + ": " + result + "; peak resident memory " + peak + " MB");
        }
        return exitCode(all);
    }

    private static BenchServer server(String name) {
        var known = BenchServer.ALL.stream().map(BenchServer::name).toList();
        if (!known.contains(name)) {
            throw new Problem("unknown client '" + name + "'", "Use one of " + String.join(", ", known) + ".");
        }
        return BenchServer.ALL.get(known.indexOf(name));
    }

    private ClientThroughput measure(BenchServer server, String image) throws InterruptedException {
        var client = ClientSection.read(
                server.name(), Yaml.parse(server.name(), "{" + server.client() + "}"), Optional.empty());
        var period = Duration.ofSeconds(seconds);
        try (var container = new ServerContainer(programs(), server, image, period.plusMinutes(7))) {
            var endpoint = ExtensionEndpoint.of(client.protocol(), container.endpoint(client));
            try {
                ClientThroughput.awaitServer(endpoint, client.writes(), clock());
                return ClientThroughput.measure(endpoint, client.writes(), server.rate(), fresh, period, clock());
            } finally {
                endpoint.release();
            }
        }
    }
}
