package aeterna.chaos.bench;

import aeterna.chaos.model.Problem;
import aeterna.chaos.process.Invocation;
import aeterna.chaos.process.Output;
import aeterna.chaos.process.Programs;
import aeterna.chaos.time.Timekeeper;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Measures the audit as a user runs it: through the launcher, with the launcher's JVM options, including startup. Every time target is a
 * ratio of two times from the same round, so that a slow or busy machine affects both. The reference loop takes one second on the machine
 * of {@code docs/project/benchmarks.md}.
 *
 * @param launcher the {@code chaos} script
 */
public record AuditBench(Programs programs, Path launcher, Timekeeper clock, PrintStream out) {
    private static final String LOOP_NAME = "reference loop";
    private static final String SMALL = "200 objects";
    private static final String MEDIUM = "2,000 objects";
    private static final String LARGE = "20,000 objects";
    private static final String LONG_LINE = "one 15 MB line";

    private record RatioTarget(String measured, String reference, double atMost) {}

    private static final List<RatioTarget> TARGETS = List.of(
            new RatioTarget(SMALL, LOOP_NAME, 2),
            new RatioTarget(LARGE, MEDIUM, 12),
            new RatioTarget(LONG_LINE, LOOP_NAME, 5));

    private static final long MOST_RESIDENT_MB = 512;
    private static final String TOO_LITTLE_HEAP = "-Xmx32m";
    private static final Duration TIMEOUT = Duration.ofMinutes(2);
    private static final long LOOP = 320_000_000L;
    private static final int FOUND = 1;
    private static final int INCOMPLETE = 2;

    /** Four typical objects, with one error: the PodDisruptionBudget blocks every eviction. */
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

    /**
     * Returns whether every target is met.
     *
     * @param rounds 1 or more
     * @param results the directory for the generated manifests and the raw results
     */
    public boolean run(int rounds, Path results) {
        var inputs = write(results.resolve("audit-manifests"));
        var raw = RawResults.create(results, "audit", clock.wallTime());
        var measured = new ArrayList<Map<String, Double>>();
        var memory = new PeakMemory(clock);
        // The first start after an installation also creates the class archive.
        programs.capture(audit(inputs.get(SMALL)));
        for (var round = 1; round <= rounds; round++) {
            var seconds = round(inputs, memory);
            measured.add(seconds);
            raw.add(seconds);
            out.println("round " + round + " of " + rounds + ": "
                    + seconds.entrySet().stream()
                            .map(one -> "%s %.2f s".formatted(one.getKey(), one.getValue()))
                            .collect(Collectors.joining("; ")));
        }
        var met = true;
        for (var target : TARGETS) {
            var ratio = UpFigures.median(measured.stream()
                    .map(seconds -> seconds.get(target.measured()) / seconds.get(target.reference()))
                    .toList());
            met &= print(
                    ratio <= target.atMost(),
                    "%s / %s: median ratio %.2f (target: at most %.0f)"
                            .formatted(target.measured(), target.reference(), ratio, target.atMost()));
        }
        var peak = memory.megabytes();
        if (peak.isPresent()) {
            raw.add(Map.of("peak resident MB", peak.getAsLong()));
            met &= print(
                    peak.getAsLong() <= MOST_RESIDENT_MB,
                    "%s: peak resident memory %d MB (target: at most %d)"
                            .formatted(LARGE, peak.getAsLong(), MOST_RESIDENT_MB));
        } else {
            out.println("skipped peak resident memory: this host has no /proc");
        }
        var starved = programs.capture(audit(inputs.get(LARGE)).with("JDK_JAVA_OPTIONS", TOO_LITTLE_HEAP));
        met &= print(
                starved.exitCode() == INCOMPLETE && starved.err().contains("ran out of memory"),
                "%s with %s: exit code %d (target: 2, with an out-of-memory message)"
                        .formatted(LARGE, TOO_LITTLE_HEAP, starved.exitCode()));
        out.println("raw results: " + raw.file());
        return met;
    }

    private boolean print(boolean met, String what) {
        out.println((met ? "met     " : "MISSED  ") + what);
        return met;
    }

    private Map<String, Double> round(Map<String, Path> inputs, PeakMemory memory) {
        var seconds = new LinkedHashMap<String, Double>();
        var began = clock.nanos();
        // The result is used, or the compiler would remove the loop.
        seconds.put(LOOP_NAME, loop() == 0 ? Double.NaN : secondsSince(began));
        inputs.forEach((name, input) -> {
            var started = clock.nanos();
            Supplier<Output> audit = () -> programs.capture(audit(input));
            var output = name.equals(LARGE) ? memory.during(audit) : audit.get();
            seconds.put(name, secondsSince(started));
            // The JVM also exits with 1 when it crashes.
            if (output.exitCode() != FOUND || !output.out().contains("budget-blocks")) {
                throw new Problem(
                        "the audit of " + name + " did not report the planted errors (exit code " + output.exitCode()
                                + "): " + output.err(),
                        "Run `./chaos audit " + input + "` to investigate.");
            }
        });
        return seconds;
    }

    private double secondsSince(long began) {
        return clock.since(began).toNanos() / 1e9;
    }

    private Invocation audit(Path input) {
        return Invocation.of(launcher.toString(), "audit", input.toString()).atMost(TIMEOUT);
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

    private static Map<String, Path> write(Path directory) {
        try {
            var small = Files.createDirectories(directory.resolve("200"));
            for (var i = 0; i < 50; i++) {
                Files.writeString(small.resolve("app-" + i + ".yaml"), application(i));
            }
            var line = "---\n{apiVersion: v1, kind: ConfigMap, metadata: {name: big}, data: {k: %s}}\n"
                    .formatted("x".repeat(15_000_000));
            var inputs = new LinkedHashMap<String, Path>();
            inputs.put(SMALL, small);
            inputs.put(MEDIUM, Files.writeString(directory.resolve("2000.yaml"), applications(500)));
            inputs.put(LARGE, Files.writeString(directory.resolve("20000.yaml"), applications(5_000)));
            inputs.put(LONG_LINE, Files.writeString(directory.resolve("long-line.yaml"), application(0) + line));
            return inputs;
        } catch (IOException unwritable) {
            throw new Problem(
                    "cannot write to " + directory + ": " + unwritable.getMessage(),
                    "Check its permissions and the free disk space.",
                    unwritable);
        }
    }

    private static String applications(int count) {
        return IntStream.range(0, count).mapToObj(AuditBench::application).collect(Collectors.joining("---\n"));
    }

    private static String application(int number) {
        return APPLICATION.replace("NAME", "app-" + number);
    }
}
