package aeterna.chaos.probe;

import aeterna.chaos.jsonl.JsonText;
import aeterna.chaos.model.Words;
import aeterna.chaos.time.Timekeeper;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.Security;
import java.time.Duration;

/** The process in a probe's pod. It ends by itself when the harness has been silent for long: then the whole Job is over. */
public final class ProbeMain {
    /** Longer than a control plane is gone in an outage that a run can bear, and than the harness is busy with something else. */
    public static final Duration SILENCE = Duration.ofMinutes(5);

    private static final Duration LOOK = Duration.ofSeconds(1);

    private ProbeMain() {}

    /**
     * Works until it has not been asked anything for a while.
     *
     * @param arguments the file with the plan, the port on which to be asked, and for how many seconds nobody need ask
     */
    public static void main(String[] arguments) throws IOException, InterruptedException {
        // Java remembers addresses for 30 s and failures for 10: outages would seem that much longer to it than to
        // other programs.
        Security.setProperty("networkaddress.cache.ttl", "1");
        Security.setProperty("networkaddress.cache.negative.ttl", "0");
        var time = Timekeeper.system();
        // Earlier versions of the harness do not say it.
        var silence = arguments.length > 2 ? Duration.ofSeconds(Long.parseLong(arguments[2])) : SILENCE;
        var plan = JsonText.read(Files.readString(Path.of(arguments[0])), ProbePlan.class);
        var address = new InetSocketAddress(Integer.parseInt(arguments[1]));
        try (var probe = new ProbeWorker(plan, time);
                var server = new ProbeServer(probe, plan.key(), address, time)) {
            System.out.println("listening on port " + server.port());
            while (server.unasked().compareTo(silence) < 0) {
                time.pause(LOOK);
            }
            System.out.println("no request received for " + Words.of(silence));
        }
    }
}
