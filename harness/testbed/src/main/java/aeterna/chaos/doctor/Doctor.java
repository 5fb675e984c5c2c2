package aeterna.chaos.doctor;

import aeterna.chaos.doctor.Diagnosis.AutoFix;
import aeterna.chaos.image.BuildCache;
import aeterna.chaos.image.GoToolchain;
import aeterna.chaos.image.KindProgram;
import aeterna.chaos.image.Recipe;
import aeterna.chaos.image.Recipes;
import aeterna.chaos.image.ShippedPrograms;
import aeterna.chaos.model.Problem;
import aeterna.chaos.process.Invocation;
import aeterna.chaos.process.Output;
import aeterna.chaos.process.ProxyVariables;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Checks the host's prerequisites without changing anything.
 *
 * @param ports what testbeds publish on the loopback address
 * @param unbuilt the images that still need building; called only if a build tool is missing
 */
public record Doctor(
        Host host, GoToolchain toolchain, Recipes recipes, SortedSet<Integer> ports, Supplier<List<Recipe>> unbuilt) {
    /** Seven kubelets and container runtimes share the limit of one kernel. */
    static final long INOTIFY_INSTANCES = 8192;

    static final long INOTIFY_WATCHES = 524_288;
    /** The prefix of the harness's labels. */
    private static final String OUR_LABELS = "aeterna.chaos/";

    private static final String ENGINE_SOCKET = "/var/run/docker.sock";
    private static final List<String> ENGINE_PACKAGES = List.of("docker.io", "containerd", "runc", "iptables");

    /** A quick check for the required tools that starts no process. If it fails, {@link #examine} gives the details. */
    public boolean seesTools() {
        return Stream.of("docker", "go")
                        .allMatch(program -> host.programs().find(program).isPresent())
                && !lacksDebootstrap()
                && (engineElsewhere() || host.listens(ENGINE_SOCKET));
    }

    /** Runs all checks, in display order. */
    public List<Diagnosis> examine() {
        var diagnoses = new ArrayList<Diagnosis>();
        diagnoses.add(Diagnosis.ok("JDK", System.getProperty("java.version")));
        diagnoses.add(go(ShippedPrograms.areIn(recipes)));
        diagnoses.add(Diagnosis.ok(
                "kind",
                new KindProgram(host.programs(), host.environment())
                        .outlook()
                        .orElse("not installed and cannot be built; only --provider kind needs it")));
        Optional<String> engine = engineVersion();
        var which = new DockerDaemonCheck(host);
        diagnoses.add(docker(engine.isPresent() || which.named()));
        diagnoses.add(which.diagnosis(engine));
        proxies().ifPresent(diagnoses::add);
        if (which.here()) {
            diagnoses.addAll(new EngineSettings(host, engine.isPresent()).diagnoses());
        }
        diagnoses.add(debootstrap());
        if (recipes.names().stream()
                .map(recipes::get)
                .anyMatch(recipe -> !recipe.wheels().isEmpty())) {
            diagnoses.add(pip());
        }
        if (which.here()) {
            diagnoses.add(cgroup());
            diagnoses.add(limit("fs.inotify.max_user_instances", INOTIFY_INSTANCES));
            diagnoses.add(limit("fs.inotify.max_user_watches", INOTIFY_WATCHES));
            diagnoses.add(bridgeFilter());
            new AppArmorCheck(host).diagnosis().ifPresent(diagnoses::add);
        }
        diagnoses.add(ResourceCheck.ofCache(BuildCache.of(host.environment()).folder()));
        if (engine.isPresent()) {
            diagnoses.addAll(ResourceCheck.ofEngine(new EngineProbe(host.programs(), recipes)));
        }
        if (which.here()) {
            diagnoses.add(freePorts(engine.isPresent()));
        }
        return diagnoses;
    }

    private Diagnosis go(boolean packaged) {
        return toolchain
                .find()
                .map(go -> Diagnosis.ok("Go", go.version() + (go.fetched() ? ", from the module cache" : "")))
                .orElseGet(() -> {
                    var seen = toolchain
                            .installed()
                            .map(old -> old + " is too old")
                            .orElse("not installed");
                    var install = "Install Go " + GoToolchain.OLDEST + " or newer";
                    return (packaged
                                    ? Diagnosis.warning(
                                            "Go",
                                            seen,
                                            install
                                                    + " for the built-in stack or --image-source offline. Custom stacks do not need it.")
                                    : Diagnosis.missing("Go", seen, install + "; it is needed to build images."))
                            .fixedBy(new AutoFix.Toolchain());
                });
    }

    /** @param engine whether a daemon responds or was selected, in which case the CLI alone is enough */
    private Diagnosis docker(boolean engine) {
        var missing = Stream.of("docker", "dockerd")
                .filter(program -> host.programs().find(program).isEmpty())
                .filter(program -> program.equals("docker") || !engine)
                .toList();
        return missing.isEmpty()
                ? Diagnosis.ok(
                        "Docker",
                        host.docker("version", "--format", "{{.Client.Version}}")
                                .out())
                : Diagnosis.missing("Docker", "no " + String.join(", no ", missing), "Install Docker.")
                        .fixedBy(new AutoFix.Packages(ENGINE_PACKAGES));
    }

    private boolean engineElsewhere() {
        return Stream.of("DOCKER_HOST", "DOCKER_CONTEXT").anyMatch(host.environment()::containsKey);
    }

    private Optional<String> engineVersion() {
        if (host.programs().find("docker").isEmpty()) {
            return Optional.empty();
        }
        Output answer = host.docker("version", "--format", "{{.Server.Version}}");
        return answer.ok() ? Optional.of(answer.out()) : Optional.empty();
    }

    /** The configured proxies, if any. */
    private Optional<Diagnosis> proxies() {
        try {
            return Optional.of(new ProxyVariables(host.environment()).toString())
                    .filter(told -> !told.isEmpty())
                    .map(told -> Diagnosis.ok("proxies", told));
        } catch (Problem unreadable) {
            return Optional.of(Diagnosis.missing("proxies", unreadable.getMessage(), unreadable.remedy()));
        }
    }

    /** Without root, the base image is derived from Debian's official image. */
    private boolean lacksDebootstrap() {
        return host.isRoot() && host.programs().find("debootstrap").isEmpty();
    }

    private Diagnosis debootstrap() {
        return lacksDebootstrap()
                ? absent(
                        "debootstrap",
                        List.of("debootstrap", "mmdebstrap"),
                        recipe -> recipe.debootstrap().isPresent())
                : Diagnosis.ok("debootstrap", host.isRoot() ? "installed" : "not needed without root");
    }

    /** A missing tool that only some recipes need. It is always installed if permitted, because offline images may need it. */
    private Diagnosis absent(String tool, List<String> debianPackages, Predicate<Recipe> needsIt) {
        boolean needed;
        try {
            needed = unbuilt.get().stream().anyMatch(needsIt);
        } catch (Problem unknown) {
            // Without Docker, it is unknown which images are present.
            needed = true;
        }
        return (needed
                        ? Diagnosis.missing(tool, "not installed", "Install it; it is needed to build images.")
                        : Diagnosis.warning(
                                tool,
                                "not installed",
                                "./chaos up does not need it now, but --image-source offline may."))
                .fixedBy(new AutoFix.Packages(debianPackages));
    }

    private Diagnosis pip() {
        boolean there = host.programs().find("python3").isPresent()
                && host.programs()
                        .capture(Invocation.of("python3", "-m", "pip", "--version")
                                .atMost(Host.TIMEOUT))
                        .ok();
        return there
                ? Diagnosis.ok("pip", "installed")
                : absent(
                        "pip",
                        List.of("python3-pip"),
                        recipe -> !recipe.wheels().isEmpty());
    }

    private Diagnosis cgroup() {
        return Diagnosis.ok(
                "cgroup",
                Files.exists(host.file("/sys/fs/cgroup/cgroup.controllers"))
                        ? "v2"
                        : Files.exists(host.file("/sys/fs/cgroup")) ? "v1" : "not available on this host");
    }

    /** Only a warning: Docker may run on another kernel, as with Docker Desktop. Testbed creation checks that kernel. */
    private Diagnosis bridgeFilter() {
        if (!Files.exists(host.file("/proc/sys/net"))) {
            return Diagnosis.ok("br_netfilter", "not available on this host");
        }
        return Files.exists(host.file("/proc/sys/net/bridge/bridge-nf-call-iptables"))
                ? Diagnosis.ok("br_netfilter", "installed")
                : Diagnosis.warning(
                        "br_netfilter",
                        "not loaded",
                        "./chaos up loads it if permitted. Otherwise, run sudo modprobe br_netfilter.");
    }

    private Diagnosis limit(String setting, long enough) {
        Optional<Long> value =
                host.read("/proc/sys/" + setting.replace('.', '/')).map(Long::parseLong);
        if (value.isEmpty()) {
            return Diagnosis.ok(setting, "not available on this host");
        }
        return value.get() >= enough
                ? Diagnosis.ok(setting, value.get().toString())
                : Diagnosis.warning(
                                setting,
                                value.get() + " may be too low for seven nodes",
                                "Set it to " + enough + " (sysctl -w " + setting + "=" + enough + ").")
                        .fixedBy(new AutoFix.KernelSetting(setting, enough));
    }

    private Diagnosis freePorts(boolean engine) {
        var taken = ports.stream()
                .filter(port -> !host.portFree(port) && !(engine && publishedByUs(port)))
                .map(String::valueOf)
                .toList();
        String all = String.join(", ", ports.stream().map(String::valueOf).toList());
        return taken.isEmpty()
                ? Diagnosis.ok("ports", all + " are free or used by a testbed")
                : Diagnosis.warning(
                        "ports",
                        "in use by another program: " + String.join(", ", taken),
                        "A new testbed uses the next free ports, and ./chaos up --dry-run lists them.");
    }

    private boolean publishedByUs(int port) {
        return host.docker("ps", "--filter", "publish=" + port, "--format", "{{.Image}} {{.Labels}}")
                .out()
                .contains(OUR_LABELS);
    }
}
