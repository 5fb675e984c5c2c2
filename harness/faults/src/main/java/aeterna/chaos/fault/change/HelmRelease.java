package aeterna.chaos.fault.change;

import aeterna.chaos.cluster.Testbed;
import aeterna.chaos.manifest.KubeObjects;
import aeterna.chaos.manifest.RenderCommand;
import aeterna.chaos.model.Problem;
import aeterna.chaos.process.Invocation;
import aeterna.chaos.process.Programs;
import aeterna.chaos.yaml.Yaml;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.commons.io.FileUtils;
import org.apache.commons.lang3.StringUtils;

/**
 * A release on a testbed, managed by the user's Helm 3 or 4. A failing Helm is a {@link Problem}.
 *
 * @param timeout the limit of each hook
 * @param waits whether the hooks after an installation, upgrade or rollback wait for the workloads
 */
public record HelmRelease(
        Programs programs, Testbed testbed, String name, String namespace, Duration timeout, boolean waits) {

    private static final int ERROR_WIDTH = 400;

    /** An entry of the release's history. */
    public record Revision(int number, boolean deployed) {}

    /** The same release, with or without {@code --wait}. */
    public HelmRelease waiting(boolean wanted) {
        return new HelmRelease(programs, testbed, name, namespace, timeout, wanted);
    }

    /** Empty if there is no such release. */
    public Optional<Revision> latest() {
        var history = programs.capture(helm("history", name, "--max", "1", "--output", "json"));
        if (!history.ok() && history.err().contains("release: not found")) {
            return Optional.empty();
        }
        if (!history.ok()) {
            throw failure("history", history.err());
        }
        return Yaml.parse("helm history", history.out()).list().stream()
                .map(entry -> new Revision(entry.numberAt("revision").orElseThrow(), entry.is("deployed", "status")))
                .reduce((earlier, later) -> later);
    }

    /** The objects of the latest revision, without hooks. They differ from a rendering if the chart uses {@code lookup} or random names. */
    public List<Yaml> objects(Yaml place) {
        return KubeObjects.flatten(place.parseGenerated(run(helm("get", "manifest", name)))).stream()
                .filter(Yaml::isMapping)
                .toList();
    }

    /** The hooks of a revision. */
    List<Yaml> hooks(int revision) {
        return KubeObjects.flatten(
                Yaml.parseAll("helm get hooks", run(helm("get", "hooks", name, "--revision", "" + revision))));
    }

    /** Installs a chart, or upgrades the release to it. It takes over objects that an earlier stack has left, such as CRDs. */
    public void install(HelmChart chart) {
        withChart(
                changing("upgrade", name, "--install", "--reset-values")
                        .and(waitOption(true))
                        .and(supported("upgrade", "--take-ownership", "--force-conflicts")),
                chart);
    }

    /** Upgrades the release as a user would. Values of the earlier revision are not reused. */
    void upgrade(HelmChart chart) {
        withChart(changing("upgrade", name, "--reset-values").and(waitOption(true)), chart);
    }

    /** Those options of {@code helm upgrade} that this Helm has. Like Flux, it ignores {@code --force} with server-side apply. */
    public List<String> upgradeFlags(List<String> wanted) {
        var serverSide = !supported("upgrade", "--force-conflicts").isEmpty();
        return supported("upgrade", wanted.toArray(String[]::new)).stream()
                .filter(flag -> !serverSide || !flag.equals("--force"))
                .toList();
    }

    /** Applies the stored objects of a revision, which renders nothing. */
    public void rollBack(int revision, boolean hooks) {
        run(changing("rollback", name, "" + revision, "--no-hooks=" + !hooks)
                .and(waitOption(hooks))
                .and(supported("rollback", "--force-conflicts")));
    }

    /** Removes the release. Its hooks may need pods that never started, so they do not run. */
    public void uninstall() {
        run(changing("uninstall", name, "--no-hooks", "--wait"));
    }

    private List<String> waitOption(boolean hooks) {
        return waits && hooks ? List.of("--wait") : List.of();
    }

    private List<String> supported(String command, String... options) {
        var help = run(Invocation.of("helm", command, "--help"));
        return Stream.of(options)
                .filter(option -> help.contains(StringUtils.substringBefore(option, "=")))
                .toList();
    }

    private void withChart(Invocation command, HelmChart chart) {
        try {
            var directory = Files.createTempDirectory("aeterna-chaos-helm");
            try {
                // Helm would prefer a local path to a remote chart of the same name.
                var empty = Files.createDirectory(directory.resolve("empty"));
                var elsewhere = command.in(empty);
                var clean = chart.withoutReports(directory);
                run(
                        run(Invocation.of("helm", "version", "--short")).startsWith("v3.")
                                ? clean.addTo(elsewhere)
                                : clean.addTo(elsewhere, empty, run(Invocation.of("helm", "env", "HELM_PLUGINS"))));
            } finally {
                FileUtils.deleteQuietly(directory.toFile());
            }
        } catch (IOException failed) {
            throw new Problem(
                    "cannot write to a temporary directory: " + failed.getMessage(), "Make it writable.", failed);
        }
    }

    private Invocation changing(String... arguments) {
        return helm(arguments).and(List.of("--timeout", timeout.toMillis() + "ms"));
    }

    /**
     * Helm keeps the user's environment, for the logins to chart repositories. Its inherited variables would select another cluster or user
     * in spite of KUBECONFIG. With the Secret driver, a release is removed with its namespace.
     */
    private Invocation helm(String... arguments) {
        var kubeconfig = testbed.kubeconfig().toAbsolutePath();
        var helm = Invocation.of("helm")
                .and(List.of(arguments))
                .and(List.of("--namespace", namespace))
                .with("KUBECONFIG", kubeconfig.toString())
                .with(
                        "HELM_KUBECONTEXT",
                        Yaml.read(kubeconfig).get("current-context").text())
                .with("HELM_DRIVER", "secret")
                .with(Invocation.LaunchOption.DIES_WITH_PARENT);
        for (var setting : List.of("APISERVER", "TOKEN", "CAFILE", "ASUSER", "ASGROUPS", "TLS_SERVER_NAME")) {
            helm = helm.with("HELM_KUBE" + setting, "");
        }
        return helm;
    }

    private String run(Invocation command) {
        var output = programs.capture(command);
        if (!output.ok()) {
            throw failure(command.command().get(1), output.err());
        }
        return output.out();
    }

    /** Helm prints warnings before its error. */
    private Problem failure(String command, String errors) {
        var said = RenderCommand.shortened(errors.substring(Math.max(0, errors.indexOf("Error: ")))
                .replaceFirst("^Error: ([A-Z ]+FAILED: )?", "")
                .lines()
                .map(line -> StringUtils.abbreviateMiddle(line, "…", ERROR_WIDTH))
                .collect(Collectors.joining("\n")));
        return new Problem(
                "helm " + command + " failed for the release " + name + ": " + said,
                said.matches("(?is).*(too long: m|entity too large).*")
                        ? "Helm stores every file of the chart's directory. List the unrelated ones in .helmignore."
                        : "Fix the chart or its values.");
    }
}
