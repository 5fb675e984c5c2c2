package aeterna.chaos.cluster.kube;

import aeterna.chaos.format.Nearest;
import aeterna.chaos.format.Shell;
import aeterna.chaos.model.Problem;
import aeterna.chaos.model.Words;
import aeterna.chaos.process.SystemPrograms;
import aeterna.chaos.time.Timekeeper;
import io.fabric8.kubernetes.api.model.AuthInfo;
import io.fabric8.kubernetes.api.model.ExecConfig;
import io.fabric8.kubernetes.api.model.NamedAuthInfo;
import io.fabric8.kubernetes.api.model.NamedCluster;
import io.fabric8.kubernetes.api.model.NamedContext;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.ConfigBuilder;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.internal.KubeConfigUtils;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.commons.lang3.StringUtils;
import org.apache.commons.lang3.exception.ExceptionUtils;

/**
 * Selects exactly one kubeconfig context. fabric8 would silently fall back to the current context if the name is unknown, and to the
 * in-cluster address if the context has no cluster.
 *
 * @param files the kubeconfig files; the first entry with a name wins
 * @param environment the source of the proxy variables that kubectl would use, and of the PATH for a credential plugin
 */
public record KubeContext(String name, List<Path> files, Map<String, String> environment) {
    /** Allows for a remote cluster behind a tunnel. */
    private static final Duration CONNECT = Duration.ofSeconds(10);

    private static final Duration REQUEST = Duration.ofSeconds(20);

    public KubeContext {
        files = List.copyOf(files);
        environment = Map.copyOf(environment);
    }

    /** Uses the same files as kubectl: {@code KUBECONFIG}, or {@code ~/.kube/config}. */
    public static KubeContext of(String name, Map<String, String> environment) {
        var named = Stream.of(environment.getOrDefault("KUBECONFIG", "").split(File.pathSeparator, -1))
                .filter(file -> !file.isBlank())
                .map(Path::of)
                .toList();
        return new KubeContext(
                name,
                named.isEmpty() ? List.of(Path.of(environment.getOrDefault("HOME", ""), ".kube", "config")) : named,
                environment);
    }

    /**
     * Connects lazily: nothing is sent before the first call.
     *
     * @throws Problem when there is no such context, it lacks a cluster or a user, or its credential plugin fails
     */
    public KubeCluster connect(Timekeeper time) {
        var there = files.stream().filter(Files::exists).toList();
        if (there.isEmpty()) {
            throw new Problem(
                    "no kubeconfig found at " + list(files),
                    "Log in to the cluster first, or set KUBECONFIG to the file's path.");
        }
        try {
            return new KubeCluster(read(there, time).build(), time);
        } catch (KubernetesClientException unreadable) {
            throw new Problem(
                    "the context '" + name + "' cannot be read from " + list(there) + ": "
                            + Words.of(ExceptionUtils.getRootCause(unreadable)),
                    "Check that `kubectl --context " + Shell.quote(name) + " get pods` works.",
                    unreadable);
        }
    }

    private KubernetesClientBuilder read(List<Path> there, Timekeeper time) {
        var parsed = there.stream()
                .map(file -> KubeConfigUtils.parseConfig(file.toFile()))
                .toArray(io.fabric8.kubernetes.api.model.Config[]::new);
        // Check the name first, or fabric8 would authenticate to another cluster.
        var contexts = entries(parsed, file -> file.getContexts(), NamedContext::getName, NamedContext::getContext);
        if (!contexts.containsKey(name)) {
            throw new Problem(
                    "unknown context '" + name + "' in " + list(files),
                    Nearest.remedy(name, List.copyOf(contexts.keySet())));
        }
        var context = contexts.get(name);
        var exec = Optional.ofNullable(
                        entries(parsed, file -> file.getUsers(), NamedAuthInfo::getName, NamedAuthInfo::getUser)
                                .get(context.getUser()))
                .flatMap(KubeContext::takePlugin);
        var config = Config.empty();
        KubeConfigUtils.merge(config, name, parsed);
        requireEntry("cluster", config.getFileWithCluster());
        requireEntry("user", config.getFileWithAuthInfo());
        if (!name.equals(config.getCurrentContext().getName())) {
            throw new Problem("the context '" + name + "' could not be selected", "Nothing was changed.");
        }
        if (config.getHttpProxy() == null && config.getHttpsProxy() == null) {
            config.setHttpProxy(variable("HTTP_PROXY"));
            config.setHttpsProxy(variable("HTTPS_PROXY"));
            config.setNoProxy(Optional.ofNullable(variable("NO_PROXY"))
                    .map(hosts -> hosts.split("\\s*,\\s*", -1))
                    .orElse(null));
        }
        if (exec.isEmpty()) {
            return client(config, CONNECT, REQUEST);
        }
        var cluster = entries(parsed, file -> file.getClusters(), NamedCluster::getName, NamedCluster::getCluster)
                .get(context.getCluster());
        var programs = new SystemPrograms(environment.getOrDefault("PATH", ""));
        var login = PluginLogin.start(new CredentialPlugin(name, exec.get(), cluster, config, programs), config, time);
        return client(config, CONNECT, REQUEST).withHttpClientBuilderConsumer(login::addTo);
    }

    /** One section of all files, by name. */
    private static <N, T> Map<String, T> entries(
            io.fabric8.kubernetes.api.model.Config[] files,
            Function<io.fabric8.kubernetes.api.model.Config, List<N>> section,
            Function<N, String> name,
            Function<N, T> value) {
        return Stream.of(files)
                .flatMap(file -> Objects.requireNonNullElse(section.apply(file), List.<N>of()).stream())
                .filter(entry -> value.apply(entry) != null)
                .collect(Collectors.toMap(name, value, (first, later) -> first, LinkedHashMap::new));
    }

    /** Removes the plugin, so that fabric8 does not run it. Like kubectl, it prefers credentials that are in the file. */
    private static Optional<ExecConfig> takePlugin(AuthInfo user) {
        var exec = Optional.ofNullable(user.getExec());
        user.setExec(null);
        return exec.filter(any -> StringUtils.isAllEmpty(
                user.getToken(), user.getUsername(), user.getClientCertificate(), user.getClientCertificateData()));
    }

    /** Reads the variable in upper or lower case. Returns null if it is unset, as fabric8 expects. */
    private String variable(String name) {
        return Stream.of(name, name.toLowerCase(Locale.ROOT))
                .map(either -> environment.getOrDefault(either, ""))
                .filter(value -> !value.isBlank())
                .findFirst()
                .orElse(null);
    }

    /** @param found the file that has the entry; null if there is no such entry */
    private void requireEntry(String what, File found) {
        if (found == null) {
            throw new Problem(
                    "the context '" + name + "' refers to a " + what + " that is not in " + list(files),
                    "Log in to the cluster again, or list all kubeconfig files in KUBECONFIG.");
        }
    }

    private static String list(List<Path> files) {
        return files.stream().map(Path::toString).collect(Collectors.joining(" or "));
    }

    static KubernetesClientBuilder client(Config config, Duration connect, Duration request) {
        return new KubernetesClientBuilder()
                .withConfig(new ConfigBuilder(config)
                        .withConnectionTimeout((int) connect.toMillis())
                        .withRequestTimeout((int) request.toMillis())
                        // Callers retry themselves. A retry in the client would hide the length of an API outage, and
                        // repeat an eviction that a PDB has just refused.
                        .withRequestRetryBackoffLimit(0)
                        .build());
    }
}
