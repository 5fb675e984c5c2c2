package aeterna.chaos.cluster.docker;

import aeterna.chaos.cluster.TestbedRequest;
import aeterna.chaos.model.Topology;
import java.util.Map;
import java.util.Optional;
import org.apache.commons.codec.digest.DigestUtils;
import tools.jackson.databind.SerializationFeature;
import tools.jackson.databind.json.JsonMapper;

/** Encodes a testbed's request as Docker labels. */
public final class RequestLabel {
    /** Sorted, so that the same request gives the same text in every process. */
    private static final JsonMapper JSON = JsonMapper.builder()
            .enable(SerializationFeature.ORDER_MAP_ENTRIES_BY_KEYS)
            .build();

    private RequestLabel() {}

    /**
     * The labels of every container of a testbed.
     *
     * @param made the request with the assigned ports
     * @param asked the original request, with the preferred ports
     * @param digest its digest
     */
    public static Map<String, String> labels(TestbedRequest made, TestbedRequest asked, String digest) {
        return Map.of(
                Labels.TESTBED,
                made.name(),
                Labels.TOPOLOGY,
                JSON.writeValueAsString(made.topology()),
                Labels.REQUEST,
                digest,
                Labels.ASKED,
                JSON.writeValueAsString(asked),
                Labels.PROVIDER,
                made.provider());
    }

    /** The request that a testbed was created for; empty if an earlier version created it. */
    public static Optional<TestbedRequest> asked(Map<String, String> labels) {
        return Optional.ofNullable(labels.get(Labels.ASKED)).map(text -> JSON.readValue(text, TestbedRequest.class));
    }

    public static Topology topology(String label) {
        return JSON.readValue(label, Topology.class);
    }

    /** The directory of a topology file is left out, because its name depends on where the harness is installed and started. */
    public static String digest(TestbedRequest request, String fingerprint) {
        var topology = request.topology();
        var comparable = new TestbedRequest(
                request.name(),
                new Topology(
                        topology.name().replaceAll("^.*/|\\.yaml$", ""),
                        topology.apiPort(),
                        topology.nodes(),
                        topology.ports()),
                request.timers(),
                request.provider());
        return DigestUtils.sha256Hex(JSON.writeValueAsString(comparable) + fingerprint)
                .substring(0, 16);
    }
}
