package aeterna.chaos.cluster.existing;

import aeterna.chaos.cluster.Prober;
import aeterna.chaos.cluster.state.PodStatus;
import aeterna.chaos.fakes.FakeApiServer;
import aeterna.chaos.fakes.FakeChaosMesh.Behaviour;
import aeterna.chaos.model.Mark;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import tools.jackson.databind.JsonNode;

/** The clients' pods of a run, whose connections feel what the stand-in for Chaos Mesh does to the pods of a cluster. */
final class InsideView implements Prober {
    private static final ProbeResult LOST = new ProbeResult(Reached.TIMEOUT, Duration.ofMillis(500));

    private final FakeApiServer server;
    private final Random random = new Random(7);

    /** Two of them, in a Job that is there. */
    InsideView(FakeApiServer server) {
        this.server = server;
        for (var number = 1; number <= 2; number++) {
            server.put(new PodStatus(
                    "aeterna-chaos",
                    "probe-" + number,
                    "node-" + number,
                    "Running",
                    true,
                    false,
                    "probe-" + number,
                    0,
                    "10.0.9." + number,
                    Map.of(Mark.RUN, "run-1"),
                    "Job/chaos-probe-1",
                    ""));
        }
    }

    @Override
    public List<ProbeResult> reach(List<Dial> attempts) {
        return attempts.stream().map(this::reach).toList();
    }

    private ProbeResult reach(Dial attempt) {
        var usual = Duration.ofNanos(300_000 + random.nextInt(2_000_000));
        return server.pods.values().stream()
                .filter(pod -> pod.address().equals(attempt.address()))
                .findFirst()
                .flatMap(pod -> Optional.ofNullable(server.chaosMesh.networks.get(pod.uid())))
                .map(spec -> through(spec, usual))
                .orElse(new ProbeResult(Reached.REFUSED, usual));
    }

    private ProbeResult through(JsonNode spec, Duration usual) {
        var falsely = server.chaosMesh.behaviour == Behaviour.MISUNDERSTANDS;
        return switch (spec.path("action").asString()) {
            case "delay" -> {
                var latency = spec.path("delay").path("latency").asString().replace("ms", "");
                yield new ProbeResult(Reached.REFUSED, usual.plusMillis(Long.parseLong(latency) / (falsely ? 2 : 1)));
            }
            case "loss" ->
                falsely
                                || random.nextDouble() * 100
                                        < Double.parseDouble(
                                                spec.path("loss").path("loss").asString())
                        ? LOST
                        : new ProbeResult(Reached.REFUSED, usual);
            default -> LOST;
        };
    }
}
