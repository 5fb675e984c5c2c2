package aeterna.chaos.manifest;

import aeterna.chaos.format.SecretMask;
import aeterna.chaos.model.CredentialForms;
import aeterna.chaos.model.Problem;
import aeterna.chaos.process.Invocation;
import aeterna.chaos.process.Programs;
import aeterna.chaos.yaml.Yaml;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.commons.io.FileUtils;

/**
 * Renders a chart as {@code helm install} would. A missing or failing Helm is a {@link Problem}.
 *
 * @param options further options of Helm, such as those from {@link #values}
 */
public record HelmTemplate(
        Programs programs, String release, String namespace, List<String> options, ChartCapabilities capabilities) {
    private static final Pattern NEXT_FILE = Pattern.compile("(?m)^(?=# Source: )");
    private static final Pattern CRD_FILE = Pattern.compile("# Source: ([^/\\n]+/(charts/[^/\\n]+/)*)?crds/");

    /** Renders a directory or an archive. */
    public String render(Path chart) {
        // Helm takes a relative path such as charts/web for a chart in a repository.
        return render(chart.toString(), command(List.of(chart.toAbsolutePath().toString())), error -> "");
    }

    /** Downloads and renders a chart. */
    public String render(RemoteChart chart) {
        var command = command(chart.arguments());
        if (Files.notExists(Path.of(chart.arguments().get(0)))) {
            return render(chart.toString(), command, HelmTemplate::downloadAdvice);
        }
        // Helm would prefer the local path of the same name.
        try {
            var empty = Files.createTempDirectory("aeterna-chaos-helm");
            try {
                return render(chart.toString(), command.in(empty), HelmTemplate::downloadAdvice);
            } finally {
                FileUtils.deleteQuietly(empty.toFile());
            }
        } catch (IOException failed) {
            throw new Problem(
                    "cannot create a temporary directory: " + failed.getMessage(), "Make it writable.", failed);
        }
    }

    /** {@code helm install} applies the chart's {@code crds} directories before it reads the cluster's APIs. */
    private String render(String chart, Invocation command, UnaryOperator<String> advice) {
        var text = run(chart, command, capabilities, advice);
        var withOwn = capabilities.after(KubeObjects.flatten(NEXT_FILE
                .splitAsStream(text)
                .filter(file -> CRD_FILE.matcher(file).lookingAt())
                .flatMap(file -> Yaml.parseAll(chart, file).stream())
                .toList()));
        return withOwn.equals(capabilities) ? text : run(chart, command, withOwn, advice);
    }

    /** The objects of a rendering, by the file that has them. Its path is relative to the chart. */
    public static Map<String, List<Yaml>> byFile(String rendered) {
        var files = new LinkedHashMap<String, List<Yaml>>();
        NEXT_FILE.splitAsStream(rendered).forEach(text -> {
            var name = text.lines().findFirst().orElse("").replaceFirst("^# Source: (?:(?!crds/)[^/]+/)?", "");
            KubeObjects.flatten(Yaml.parseAll(name, text)).stream()
                    .filter(Yaml::isMapping)
                    .forEach(object -> files.computeIfAbsent(name, any -> new ArrayList<>())
                            .add(object));
        });
        return files;
    }

    /**
     * The options that give a chart its values.
     *
     * @param set the {@code KEY=VALUE} arguments of Helm's {@code --set}
     * @throws Problem if Helm would misread a file
     */
    public static List<String> values(List<Path> files, List<String> set) {
        var checked = files.stream().map(ValuesFile::new).toList();
        checked.forEach(ValuesFile::check);
        return Stream.concat(
                        checked.stream().flatMap(file -> Stream.of("--values", file.argument())),
                        set.stream().flatMap(pair -> Stream.of("--set", pair)))
                .toList();
    }

    /** Masks the values of those {@code KEY=VALUE} arguments that can be credentials. */
    public static SecretMask secretsIn(List<String> arguments) {
        var mask = new SecretMask();
        arguments.stream()
                .flatMap(argument -> Stream.of(argument.split(",(?=[\\w.\\[\\]-]+=)", -1)))
                .map(pair -> pair.split("=", 2))
                .filter(pair -> pair.length == 2 && !pair[0].startsWith("-"))
                .forEach(pair -> {
                    mask.addSetting(pair[0], pair[1]);
                    if (CredentialForms.isSensitive(pair[0].substring(pair[0].lastIndexOf('.') + 1))) {
                        // Helm splits a value at its commas, and quotes the parts in errors.
                        Stream.of(pair[1].split(",", -1)).forEach(part -> mask.add(pair[0], part));
                    }
                });
        return mask;
    }

    private Invocation command(List<String> chart) {
        var crds = options.contains("--skip-crds") ? "--include-crds=false" : "--include-crds";
        return Invocation.of("helm", "template", release)
                .and(chart)
                .and(List.of("--namespace", namespace, crds, "--kube-version", capabilities.kubeVersion()))
                .and(options);
    }

    private String run(String chart, Invocation command, ChartCapabilities cluster, UnaryOperator<String> advice) {
        var apis = cluster.apiVersions().stream()
                .map(api -> "--api-versions=" + api)
                .toList();
        var text = RenderCommand.output(
                programs,
                command.and(apis),
                chart,
                error -> advice.apply(error) + valuesAdvice(error) + "To reproduce the error, run `" + command
                        + "`, with --api-versions for each API that the chart checks.");
        // A report of the download is no manifest, whichever stream Helm writes it to.
        return text.replaceFirst("(?s)\\APulled: .*?(\\n(?=---)|\\z)", "");
    }

    private static String valuesAdvice(String error) {
        return error.matches("(?s).*(execution error|<\\$?\\.Values\\.|values don't meet).*")
                ? "Pass required values with --values or --set, or with 'values' or 'set' in the stack file. "
                : "";
    }

    private static String downloadAdvice(String error) {
        if (error.contains("HTTP response to HTTPS client")) {
            return "For a registry without TLS, set plainHttp: true in the stack file, or pass --plain-http. ";
        }
        return error.matches("(?is).*(unauthorized|forbidden|denied|credential not found).*")
                ? "Log in with `helm registry login`, or add the repository with `helm repo add --username` and specify its name. "
                : "";
    }
}
