package aeterna.chaos.manifest;

import aeterna.chaos.model.Problem;
import aeterna.chaos.yaml.YamlText;
import java.net.URL;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A chart that Helm downloads, with the user's Helm logins and proxy.
 *
 * @param chart an {@code oci://} reference, the URL of an archive, or the name of a chart in {@code repo}
 * @param repo a URL, or a name from {@code helm repo add}
 * @param version a version or a range; empty for the latest
 * @param plainHttp whether the registry has no TLS
 */
public record RemoteChart(String chart, Optional<String> repo, Optional<String> version, boolean plainHttp) {
    private static final String NAME = "\\w[\\w.-]*";
    private static final String URL = "(oci|https?)://[^/\\s]+(/\\S*)?";

    /** Throws a {@link Problem} for whatever Helm would misread or ignore. */
    public RemoteChart {
        var location = repo.orElse(chart);
        if (Stream.of(location, chart).anyMatch(url -> url.matches("\\w+://[^/]*@.*"))) {
            throw new Problem(
                    "the chart's URL contains credentials, which would appear in logs and reports",
                    "Use `helm registry login`, or add the repository with `helm repo add` and specify its name.");
        }
        if (repo.isPresent() && !chart.matches(NAME)) {
            throw new Problem(
                    "'" + chart + "' is not the name of a chart in a repository",
                    "Specify only the name, such as redis, or remove the repository.");
        }
        if (repo.isPresent() && !location.matches(NAME + "|" + URL)) {
            throw new Problem(
                    "invalid chart repository '" + location + "'",
                    "Specify an https://, http:// or oci:// URL, or a name from `helm repo list`.");
        }
        if (repo.isEmpty() && !(isReference(chart) && chart.matches("\\w+://[^/\\s]+/\\S*[^/\\s]"))) {
            throw new Problem(
                    "invalid chart reference '" + chart + "'",
                    "Specify oci://REGISTRY/CHART, the URL of a .tgz file, or a chart's name and its repository.");
        }
        if (version.filter(String::isBlank).isPresent()) {
            throw new Problem("the chart's version is empty", "Specify a version, such as 1.2.3.");
        }
        if (version.isPresent()
                && (RemoteManifests.isUrl(chart) || lastSegment(chart).matches(".*[:@].*"))) {
            throw new Problem(chart + " already selects a version", "Specify the version only once.");
        }
        if (plainHttp && !isOci(location)) {
            throw new Problem("plain HTTP is a setting of oci:// registries only", "Remove the setting.");
        }
    }

    /** Whether a source names a remote chart by itself. */
    public static boolean isReference(String source) {
        return isOci(source)
                || (RemoteManifests.isUrl(source) && lastSegment(source).endsWith(".tgz"));
    }

    /** Whether a chart or a repository is in a registry. */
    public static boolean isOci(String location) {
        return location.startsWith("oci://");
    }

    private static String lastSegment(String url) {
        return url.replaceFirst("\\?.*", "").replaceFirst(".*/", "");
    }

    /** The chart's name, without its location and version. */
    public String name() {
        return lastSegment(chart).replaceFirst("[:@].*|(-v?\\d+\\.\\d+.*)?\\.tgz$", "");
    }

    /** The chart as Helm's argument, followed by the options that locate it. */
    public List<String> arguments() {
        var arguments = new ArrayList<>(repo.filter(RemoteManifests::isUrl)
                .map(url -> List.of(chart, "--repo", url))
                .orElse(List.of(toString())));
        version.ifPresent(wanted -> arguments.addAll(List.of("--version", wanted)));
        if (plainHttp) {
            arguments.add("--plain-http");
        }
        return arguments;
    }

    /** Its keys in a {@code deploy} entry. */
    public String keys() {
        return "helm: " + YamlText.of(chart)
                + repo.map(text -> ", repo: " + YamlText.of(text)).orElse("")
                + version.map(text -> ", version: " + YamlText.of(text)).orElse("")
                + (plainHttp ? ", plainHttp: true" : "");
    }

    @Override
    public String toString() {
        return repo.map(location -> location.replaceFirst("/+$", "") + "/").orElse("") + chart;
    }
}
