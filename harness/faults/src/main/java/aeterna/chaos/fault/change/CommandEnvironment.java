package aeterna.chaos.fault.change;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.apache.commons.io.FileUtils;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/**
 * What a command of a stack file gets of the user's environment. Its script may have been written for production, so it
 * gets no credential that its text does not name.
 */
record CommandEnvironment(Map<String, String> user) {
    private static final Pattern HARMLESS = Pattern.compile(
            "PATH|LANG|LC_\\w+|TZ|TERM|TMPDIR|USER|LOGNAME|SHELL|CI|JAVA_HOME|SSL_CERT_(FILE|DIR)|(?i:(https?|no)_proxy)"
                    + "|DOCKER_(HOST|CONTEXT|TLS_VERIFY|CERT_PATH)");
    private static final Pattern REFERENCE = Pattern.compile("\\$\\{?(\\w+)");

    /** @param home an empty directory, which becomes the home directory unless the command names {@code $HOME} */
    Map<String, String> of(String command, Path home) throws IOException {
        var named = REFERENCE
                .matcher(command)
                .results()
                .map(match -> match.group(1))
                .collect(Collectors.toSet());
        var variables = new HashMap<>(user);
        variables
                .keySet()
                .removeIf(
                        name -> !named.contains(name) && !HARMLESS.matcher(name).matches());
        variables.putIfAbsent("HOME", home.toString());
        if (user.getOrDefault("DOCKER_HOST", "").startsWith("ssh:") && user.containsKey("SSH_AUTH_SOCK")) {
            variables.put("SSH_AUTH_SOCK", user.get("SSH_AUTH_SOCK"));
        }
        shareDockerContext(home.resolve(".docker"));
        return variables;
    }

    /** {@code chaos kubectl} must reach the testbed's daemon. The logins to registries are left out. */
    private void shareDockerContext(Path copy) throws IOException {
        var own = Path.of(user.getOrDefault("DOCKER_CONFIG", user.getOrDefault("HOME", "") + "/.docker"))
                .toAbsolutePath();
        var settings = own.resolve("config.json");
        if (Files.isDirectory(own.resolve("contexts"))) {
            FileUtils.copyDirectory(
                    own.resolve("contexts").toFile(), copy.resolve("contexts").toFile());
            if (Files.isReadable(settings) && JsonMapper.shared().readTree(settings) instanceof ObjectNode all) {
                Files.writeString(
                        copy.resolve("config.json"),
                        all.retain("currentContext").toString());
            }
        }
    }
}
