package aeterna.chaos.cluster.kube;

import aeterna.chaos.format.Shell;
import aeterna.chaos.model.Problem;
import aeterna.chaos.process.Invocation;
import aeterna.chaos.process.Programs;
import io.fabric8.kubernetes.api.model.Cluster;
import io.fabric8.kubernetes.api.model.ExecConfig;
import io.fabric8.kubernetes.api.model.ExecEnvVar;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.apache.commons.lang3.StringUtils;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/**
 * Runs a kubeconfig's {@code exec} plugin as kubectl does. fabric8 would use a shell, mix stderr into the credentials, omit
 * {@code KUBERNETES_EXEC_INFO}, and hide a failure in its log.
 */
final class CredentialPlugin {
    /** Allows for a login in a browser. */
    private static final Duration TIMEOUT = Duration.ofMinutes(2);

    private static final String EXTENSION = "client.authentication.k8s.io/exec";

    private final String context;
    private final ExecConfig exec;
    private final Programs programs;
    private final Invocation invocation;

    /** What the plugin returned. It has a token, or a certificate with its key in PEM format, or both. The others are empty. */
    record PluginCredentials(String token, String certificate, String key, Instant expiry) {
        @Override
        public String toString() {
            return "credentials until " + expiry;
        }
    }

    /** @param config the context's merged settings */
    CredentialPlugin(String context, ExecConfig exec, Cluster cluster, Config config, Programs programs) {
        this.context = context;
        this.exec = exec;
        this.programs = programs;
        if (StringUtils.isAnyBlank(exec.getCommand(), exec.getApiVersion())) {
            throw failure("lacks its command or its apiVersion", "Correct the user's `exec` in the kubeconfig.");
        }
        if ("Always".equals(exec.getInteractiveMode())) {
            throw failure(
                    "needs a terminal, which the harness cannot give it",
                    "Log in first, and set interactiveMode to IfAvailable in the kubeconfig.");
        }
        // As in kubectl, a path is relative to the kubeconfig, and a bare name is looked up on the PATH.
        var command = exec.getCommand().contains("/")
                ? config.getFileWithAuthInfo()
                        .toPath()
                        .toAbsolutePath()
                        .resolveSibling(exec.getCommand())
                        .toString()
                : exec.getCommand();
        var call = Invocation.of(command).and(Objects.requireNonNullElse(exec.getArgs(), List.of()));
        for (var variable : Objects.requireNonNullElse(exec.getEnv(), List.<ExecEnvVar>of())) {
            call = call.with(variable.getName(), Objects.requireNonNullElse(variable.getValue(), ""));
        }
        invocation = call.with("KUBERNETES_EXEC_INFO", request(cluster, config)).atMost(TIMEOUT);
    }

    private String request(Cluster cluster, Config config) {
        var request = JsonMapper.shared()
                .createObjectNode()
                .put("kind", "ExecCredential")
                .put("apiVersion", exec.getApiVersion());
        var spec = request.putObject("spec").put("interactive", false);
        if (Boolean.TRUE.equals(exec.getProvideClusterInfo())) {
            var serialization = new KubernetesSerialization();
            var described = (ObjectNode) JsonMapper.shared().readTree(serialization.asJson(cluster));
            for (var extension : described.path("extensions")) {
                if (extension.path("name").asString("").equals(EXTENSION)) {
                    spec.withObjectProperty("cluster").set("config", extension.path("extension"));
                }
            }
            if (config.getCaCertFile() != null) {
                described.put("certificate-authority-data", authority(Path.of(config.getCaCertFile())));
            }
            spec.withObjectProperty("cluster").setAll(described.remove(List.of("extensions", "certificate-authority")));
        }
        return request.toString();
    }

    private byte[] authority(Path file) {
        try {
            return Files.readAllBytes(file);
        } catch (IOException unreadable) {
            throw failure(
                    "needs " + file + ", which cannot be read", "Correct certificate-authority in the kubeconfig.");
        }
    }

    /** @throws Problem with the plugin's own message. Its standard output is never shown, because it may contain a token */
    PluginCredentials run() {
        if (programs.find(invocation.program()).isEmpty()) {
            throw failure(
                    "is not installed",
                    StringUtils.defaultIfBlank(exec.getInstallHint(), "Install it, or add it to the PATH.")
                            .strip());
        }
        // A login with a device code prints its instructions there, and then waits.
        var output = programs.capture(invocation, System.err::println);
        var said = output.err().isBlank() ? "" : ": " + output.err().strip();
        if (!output.ok()) {
            throw failure("exited with code " + output.exitCode() + said, logIn());
        }
        return parse(output.out())
                .orElseThrow(() -> failure("printed no credentials of " + exec.getApiVersion() + said, logIn()));
    }

    private Optional<PluginCredentials> parse(String text) {
        try {
            var answer = JsonMapper.shared().readTree(text);
            var status = answer.path("status");
            var expiry = status.path("expirationTimestamp").asString("");
            return Optional.of(new PluginCredentials(
                            status.path("token").asString("").strip(),
                            status.path("clientCertificateData").asString(""),
                            status.path("clientKeyData").asString(""),
                            expiry.isEmpty() ? Instant.MAX : Instant.parse(expiry)))
                    .filter(any -> answer.path("apiVersion").asString("").equals(exec.getApiVersion()))
                    .filter(found ->
                            found.certificate().isEmpty() == found.key().isEmpty())
                    .filter(found -> !found.token().isEmpty() || !found.key().isEmpty());
        } catch (JacksonException | DateTimeParseException malformed) {
            return Optional.empty();
        }
    }

    private String logIn() {
        return "Log in again, and check that `kubectl --context " + Shell.quote(context) + " get pods` works.";
    }

    private Problem failure(String what, String remedy) {
        var command = StringUtils.isBlank(exec.getCommand()) ? "" : exec.getCommand() + " ";
        return new Problem("the credential plugin " + command + "of the context '" + context + "' " + what, remedy);
    }
}
