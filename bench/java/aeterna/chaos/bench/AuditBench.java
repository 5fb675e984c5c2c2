package aeterna.chaos.bench;

import aeterna.chaos.time.Timekeeper;
import java.io.IOException;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * How long an audit of 200 manifests takes as a user waits for it, start of the program included. A machine that is slow or busy is so
 * for a loop of known length too: what counts is the ratio of the two, measured one after the other.
 */
public final class AuditBench {
    /** Of the audit to the loop, which took a second on the machine of {@code docs/measured.md}. */
    public static final double TARGET = 2;

    private static final int APPLICATIONS = 50;
    private static final long LOOP = 320_000_000L;

    /** Four manifests with what such manifests usually say, and a flaw. */
    private static final String APPLICATION = """
        apiVersion: apps/v1
        kind: Deployment
        metadata:
          name: NAME
          labels: {app.kubernetes.io/name: NAME}
        spec:
          replicas: 3
          selector: {matchLabels: {app.kubernetes.io/name: NAME}}
          template:
            metadata: {labels: {app.kubernetes.io/name: NAME}}
            spec:
              topologySpreadConstraints:
                - maxSkew: 1
                  topologyKey: topology.kubernetes.io/zone
                  whenUnsatisfiable: DoNotSchedule
                  labelSelector: {matchLabels: {app.kubernetes.io/name: NAME}}
              containers:
                - name: app
                  image: registry.example/NAME:1
                  ports: [{name: http, containerPort: 8080}]
                  readinessProbe: {httpGet: {path: /ready, port: http}}
                  resources: {requests: {cpu: 100m, memory: 128Mi}, limits: {memory: 128Mi}}
        ---
        apiVersion: v1
        kind: Service
        metadata: {name: NAME}
        spec:
          selector: {app.kubernetes.io/name: NAME}
          ports: [{name: http, port: 80, targetPort: http}]
        ---
        apiVersion: policy/v1
        kind: PodDisruptionBudget
        metadata: {name: NAME}
        spec:
          minAvailable: 3
          selector: {matchLabels: {app.kubernetes.io/name: NAME}}
        ---
        apiVersion: networking.k8s.io/v1
        kind: NetworkPolicy
        metadata: {name: NAME}
        spec:
          podSelector: {matchLabels: {app.kubernetes.io/name: NAME}}
          ingress: [{ports: [{port: 8080}]}]
        """;

    private final Runnable audit;
    private final Path manifests;
    private final Timekeeper clock;
    private final PrintStream out;

    /**
     * @param audit audits the folder of manifests, in a process of its own
     * @param manifests the folder, which gets them
     * @param out where the table goes
     */
    public AuditBench(Runnable audit, Path manifests, Timekeeper clock, PrintStream out) {
        this.audit = audit;
        this.manifests = manifests;
        this.clock = clock;
        this.out = out;
    }

    /**
     * Measures.
     *
     * @param rounds 1 or more
     * @param results where the raw results go
     * @return whether the median ratio is at most {@link #TARGET}
     */
    public boolean run(int rounds, Path results) {
        write();
        var raw = RawResults.create(results, "audit", clock.wallTime());
        var ratios = new ArrayList<Double>();
        for (var round = 1; round <= rounds; round++) {
            var measured = round();
            ratios.add(measured.get("ratio"));
            raw.add(measured);
            out.println("round " + round + " of " + rounds + ": " + measured);
        }
        var median = UpFigures.median(ratios);
        out.printf(
                "an audit of %d manifests takes %.2f times the loop (target: %.0f)%n",
                4 * APPLICATIONS, median, TARGET);
        out.println("raw results: " + raw.file());
        return median <= TARGET;
    }

    private Map<String, Double> round() {
        var began = clock.nanos();
        var last = loop();
        var loop = clock.since(began).toNanos() / 1e9;
        began = clock.nanos();
        audit.run();
        var audited = clock.since(began).toNanos() / 1e9;
        var measured = new LinkedHashMap<String, Double>();
        measured.put("loop (s)", loop);
        measured.put("audit (s)", audited);
        // What the loop computed is used, or a compiler would leave the loop out.
        measured.put("ratio", last == 0 ? Double.NaN : audited / loop);
        return measured;
    }

    /** Xorshift, which no compiler can shorten. */
    private static long loop() {
        var value = 88_172_645_463_325_252L;
        for (var step = 0L; step < LOOP; step++) {
            value ^= value << 13;
            value ^= value >>> 7;
            value ^= value << 17;
        }
        return value;
    }

    private void write() {
        try {
            Files.createDirectories(manifests);
            for (var i = 0; i < APPLICATIONS; i++) {
                Files.writeString(manifests.resolve("app-" + i + ".yaml"), APPLICATION.replace("NAME", "app-" + i));
            }
        } catch (IOException unwritable) {
            throw new UncheckedIOException(unwritable);
        }
    }
}
