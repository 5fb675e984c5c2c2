package aeterna.chaos.doctor;

import aeterna.chaos.image.Recipes;
import aeterna.chaos.model.Problem;
import aeterna.chaos.process.Invocation;
import aeterna.chaos.process.Output;
import aeterna.chaos.process.Programs;
import aeterna.chaos.yaml.Yaml;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.concurrent.CompletableFuture;

/**
 * Reads the resources of the machine that runs containers, which may be a VM or another host. It pulls and builds nothing.
 *
 * @param recipes has the recipe of netops
 */
public record EngineProbe(Programs programs, Recipes recipes) {
    /** The recipe of the image that measures. */
    public static final String RECIPE = "netops";

    static final String ENLARGE =
            "If Docker runs in a VM, enlarge it: Settings > Resources in Docker Desktop, `colima start --cpu 4 --memory 12"
                    + " --disk 60`, or .wslconfig for WSL.";

    private static final double GIB = 1024.0 * 1024 * 1024;
    private static final Duration TIMEOUT = Duration.ofMinutes(1);

    /**
     * What an engine offers. Sizes are in GiB.
     *
     * @param memory the available memory if {@link #measured}, otherwise the total
     * @param disk the free space for volumes
     */
    public record EngineResources(int cpus, double memory, OptionalDouble disk) {
        /** Whether netops measured them. Docker itself reports only totals. */
        public boolean measured() {
            return disk.isPresent();
        }

        String memoryText() {
            return String.format(Locale.ROOT, "%.1f GiB %s", memory, measured() ? "available" : "in total");
        }
    }

    /** The machine that runs containers. */
    record EngineMachine(int cpus, String hostname, String kernel) {}

    /** Empty if the engine has no netops image and reports no totals. */
    public Optional<EngineResources> resources() {
        return measure(Duration.ZERO)
                .map(report -> new EngineResources(
                        (int) number(report, "cpus"),
                        number(report, "memory_available") / GIB,
                        OptionalDouble.of(number(report, "disk_free") / GIB)))
                .or(this::totals);
    }

    /** The size of an image in GiB. Empty if Docker does not have it. */
    public OptionalDouble imageSize(String image) {
        var bytes =
                docker("image", "inspect", "--format", "{{.Size}}", image).out().strip();
        return bytes.matches("\\d+") ? OptionalDouble.of(Long.parseLong(bytes) / GIB) : OptionalDouble.empty();
    }

    /** Empty if the daemon does not respond. */
    Optional<EngineMachine> machine() {
        return info("{{.NCPU}} {{.Name}} {{.KernelVersion}}", "[1-9]\\d* \\S+ .+")
                .map(words -> new EngineMachine(Integer.parseInt(words[0]), words[1], words[2]));
    }

    /** The full ids of the running containers with a label, given as {@code KEY=VALUE}. */
    List<String> containers(String label) {
        return docker("ps", "--quiet", "--no-trunc", "--filter", "label=" + label)
                .out()
                .lines()
                .toList();
    }

    /**
     * Empty if the engine has no netops image.
     *
     * @param containers those whose usage counts as free
     */
    Optional<CpuLoad> cpuLoad(Duration watched, List<String> containers) {
        // Both must cover the same period.
        var used = CompletableFuture.supplyAsync(() -> usedCpus(containers)).exceptionally(failed -> Optional.empty());
        return measure(watched)
                .map(report -> new CpuLoad(
                        number(report, "idle"),
                        number(report, "stolen"),
                        used.join().map(cpus -> number(report, "idle") + cpus / number(report, "cpus"))));
    }

    private Optional<Double> usedCpus(List<String> containers) {
        if (containers.isEmpty()) {
            return Optional.of(0.0);
        }
        var stats = programs.capture(Invocation.of("docker", "stats", "--no-stream", "--format", "{{.CPUPerc}}")
                .and(containers)
                .atMost(TIMEOUT));
        return Optional.of(stats)
                .filter(Output::ok)
                .map(output -> output.out()
                        .lines()
                        .mapToDouble(percent -> Double.parseDouble(percent.replace("%", "")) / 100)
                        .sum());
    }

    /** What Docker reports without a container. */
    Optional<EngineResources> totals() {
        // A daemon that does not respond gives zeros.
        return info("{{.NCPU}} {{.MemTotal}}", "[1-9]\\d* [1-9]\\d*")
                .map(totals -> new EngineResources(
                        Integer.parseInt(totals[0]), Long.parseLong(totals[1]) / GIB, OptionalDouble.empty()));
    }

    /** Up to three fields of {@code docker info}; empty unless its output matches the pattern. */
    private Optional<String[]> info(String format, String pattern) {
        var text = docker("info", "--format", format).out().strip();
        return text.matches(pattern) ? Optional.of(text.split(" ", 3)) : Optional.empty();
    }

    private Optional<Yaml> measure(Duration watched) {
        var image = recipes.get(RECIPE).tag();
        if (docker("image", "inspect", "--format", "{{.Id}}", image).out().isBlank()) {
            return Optional.empty();
        }
        // Nodes keep their data in volumes, which may be on another disk than the images.
        var report = docker(
                "run",
                "--rm",
                "--network=none",
                "--volume=/data",
                image,
                "machine",
                "--path=/data",
                "--watch=" + watched.toMillis() + "ms");
        if (!report.ok()) {
            throw new Problem(
                    "Docker cannot run a container: " + report.err(),
                    "Check that Docker's disk is not full, and that `docker run --rm " + image + " machine` works.");
        }
        return Optional.of(Yaml.parse("the output of netops", report.out()));
    }

    private static double number(Yaml report, String key) {
        return Double.parseDouble(report.get(key).text());
    }

    private Output docker(String... arguments) {
        return programs.capture(Invocation.of("docker").and(List.of(arguments)).atMost(TIMEOUT));
    }
}
