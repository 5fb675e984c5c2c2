package aeterna.chaos.probe;

import aeterna.chaos.format.JsonText;
import aeterna.chaos.model.Words;
import aeterna.chaos.time.Timekeeper;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.Security;
import java.time.Duration;

/** The entry point of a probe pod. It exits when the harness stops sending requests, which ends the Job. */
public final class ProbeMain {
    /** Longer than any tolerable control plane outage, and than the harness's pauses between requests. */
    public static final Duration DEFAULT_CLIENT_TIMEOUT = Duration.ofMinutes(5);

    private static final Duration LOOK = Duration.ofSeconds(1);

    private ProbeMain() {}

    /** The arguments are the plan file, the port, and the idle timeout in seconds. */
    public static void main(String[] arguments) throws IOException, InterruptedException {
        // Java caches DNS results for 30 s and failures for 10 s, which would lengthen the measured outages.
        Security.setProperty("networkaddress.cache.ttl", "1");
        Security.setProperty("networkaddress.cache.negative.ttl", "0");
        var time = Timekeeper.system();
        var clientTimeout = Duration.ofSeconds(Long.parseLong(arguments[2]));
        var plan = JsonText.read(Files.readString(Path.of(arguments[0])), ProbePlan.class);
        var address = new InetSocketAddress(Integer.parseInt(arguments[1]));
        try (var probe = new ProbeWorker(plan, time);
                var server = new ProbeServer(probe, plan.key(), address, time)) {
            // A run ends by deleting the pod, and a client may have a queue to remove.
            Runtime.getRuntime().addShutdownHook(new Thread(probe::close));
            System.out.println("listening on port " + server.port());
            while (server.unasked().compareTo(clientTimeout) < 0) {
                time.pause(LOOK);
            }
            System.out.println("no request received for " + Words.of(clientTimeout));
        }
    }
}
