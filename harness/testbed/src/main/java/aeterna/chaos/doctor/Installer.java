package aeterna.chaos.doctor;

import aeterna.chaos.doctor.Diagnosis.AutoFix;
import aeterna.chaos.image.GoToolchain;
import aeterna.chaos.model.LastLines;
import aeterna.chaos.model.Problem;
import aeterna.chaos.model.Progress;
import aeterna.chaos.process.Invocation;
import aeterna.chaos.process.Programs;
import aeterna.chaos.time.Timekeeper;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.stream.Stream;

/**
 * Carries out the fixes that diagnoses ask for, on Debian.
 *
 * @param home the project directory
 */
public record Installer(Host host, GoToolchain toolchain, Path home, Timekeeper time) {
    private static final Duration INSTALLING = Duration.ofSeconds(60);
    private static final Duration ENGINE_TIMEOUT = Duration.ofSeconds(60);

    /** What would be done about the diagnoses, in order; empty when nothing can be done here. */
    public List<AutoFix> fixes(Collection<Diagnosis> diagnoses) {
        var wanted = diagnoses.stream()
                .flatMap(diagnosis -> diagnosis.fix().stream())
                .toList();
        if (!host.mayInstall()) {
            // A toolchain goes into the user's own module cache.
            return wanted.stream()
                    .filter(fix -> fix instanceof AutoFix.Toolchain
                            && toolchain.installed().isPresent())
                    .toList();
        }
        var packages = new LinkedHashSet<String>();
        var others = new LinkedHashSet<AutoFix>();
        for (var fix : wanted) {
            if (fix instanceof AutoFix.Packages needed) {
                packages.addAll(needed.names());
            } else {
                if (fix instanceof AutoFix.Toolchain && toolchain.installed().isEmpty()) {
                    // An old Go is good enough to fetch a current one.
                    packages.add("golang-go");
                }
                others.add(fix);
            }
        }
        var fixes = new ArrayList<AutoFix>();
        if (!packages.isEmpty()) {
            fixes.add(new AutoFix.Packages(List.copyOf(packages)));
        }
        fixes.addAll(others);
        return fixes;
    }

    /** Carries out the fixes. A failure is only reported if the diagnoses are mere warnings. */
    public void apply(List<AutoFix> fixes, Collection<Diagnosis> diagnoses, Progress progress) {
        try {
            fixes.forEach(fix -> apply(fix, progress));
        } catch (Problem failed) {
            if (diagnoses.stream().anyMatch(diagnosis -> diagnosis.state() == Diagnosis.State.MISSING)) {
                throw failed;
            }
            progress.report("continuing without these optional fixes: " + failed.getMessage());
        }
    }

    /** Carries out one fix; throws a {@link Problem} when it does not work. */
    public void apply(AutoFix fix, Progress progress) {
        switch (fix) {
            case AutoFix.Packages packages -> install(packages, progress);
            case AutoFix.Toolchain _ -> {
                if (toolchain.find().isEmpty()) {
                    toolchain.fetch(progress);
                }
            }
            case AutoFix.StartEngine _ -> new EngineSetup(host, home, ENGINE_TIMEOUT, time).start(progress);
            // Where it is refused the diagnosis remains, as a warning.
            case AutoFix.KernelSetting setting ->
                host.programs().capture(asRoot("sysctl", "-w", setting.name() + "=" + setting.value()));
        }
    }

    private void install(AutoFix.Packages packages, Progress progress) {
        var step = progress.begin(packages.toString(), INSTALLING);
        var tail = new LastLines();
        var commands = List.of(
                asRoot("apt-get", "update", "-q"),
                asRoot(
                                "env",
                                "DEBIAN_FRONTEND=noninteractive",
                                "apt-get",
                                "install",
                                "-y",
                                "-q",
                                "--no-install-recommends",
                                "--no-remove")
                        .and(packages.names()));
        for (Invocation command : commands) {
            int exitCode = host.programs().run(command, tail.andThen(line -> step.at(0, 0, line)));
            if (exitCode != 0) {
                step.failed("exit code " + exitCode);
                throw new Problem(
                        "'" + command + "' exited with code " + exitCode
                                + (exitCode == Programs.NOT_FOUND ? " (not found)" : "")
                                + tail.suffix(),
                        "The harness never removes a conflicting package. Check the network and /etc/apt/sources.list,"
                                + " or install the packages manually and use --no-install.");
            }
        }
        step.close();
    }

    private Invocation asRoot(String... command) {
        var whole = new ArrayList<String>();
        if (!host.isRoot()) {
            whole.addAll(List.of("sudo", "-n"));
            if (Stream.of("http_proxy", "https_proxy").anyMatch(host.environment()::containsKey)) {
                whole.add("--preserve-env=http_proxy,https_proxy,no_proxy");
            }
        }
        whole.addAll(List.of(command));
        return Invocation.of(whole);
    }
}
