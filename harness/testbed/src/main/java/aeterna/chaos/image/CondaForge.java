package aeterna.chaos.image;

import aeterna.chaos.model.Problem;
import aeterna.chaos.process.Invocation;
import aeterna.chaos.process.Programs;
import aeterna.chaos.process.ProxyVariables;
import aeterna.chaos.time.Retries;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import okhttp3.HttpUrl;
import okhttp3.OkHttpClient;
import okhttp3.Request;
import org.apache.commons.codec.digest.DigestUtils;

/**
 * Downloads conda-forge packages from the server that the user's conda tools use.
 *
 * @param environment may name a mirror in CONDA_CHANNEL_ALIAS
 */
record CondaForge(Programs programs, Map<String, String> environment, Retries retries) {
    private static final Pattern ALIAS = Pattern.compile("\"channel_alias\":\\s*\"([^\"]+)\"|channel_alias: (\\S+)");

    /** Version 1 of mamba lacks this command, but comes with conda. */
    private static final List<Invocation> QUERIES = List.of(
            Invocation.of("micromamba", "config", "list", "channel_alias", "-a", "--json"),
            Invocation.of("mamba", "config", "list", "channel_alias", "-a", "--json"),
            Invocation.of("conda", "config", "--show", "channel_alias"));

    private static final Duration SILENCE = Duration.ofSeconds(20);

    /** Downloads packages into a directory. Returns the error, or empty on success. */
    Optional<String> fetch(List<CondaPackage> packages, Path folder) {
        var channels = server();
        if (channels.isEmpty()) {
            return Optional.of(
                    "no server for conda-forge is configured. Install micromamba, mamba or conda, or set CONDA_CHANNEL_ALIAS");
        }
        var channel = HttpUrl.parse(channels.get().strip().replaceAll("/+$", "") + "/conda-forge/");
        if (channel == null) {
            return Optional.of("conda's channel alias is not an HTTP URL. Set CONDA_CHANNEL_ALIAS");
        }
        var client = new ProxyVariables(environment)
                .client()
                .connectTimeout(SILENCE)
                .readTimeout(SILENCE)
                .build();
        try {
            for (var one : packages) {
                var file = folder.resolve(one.file());
                retries.of(() -> get(
                        client, channel.newBuilder().addPathSegments(one.path()).build(), file));
                try (var content = Files.newInputStream(file)) {
                    if (!DigestUtils.sha256Hex(content).equals(one.sha256())) {
                        return Optional.of(one.file() + " does not match its SHA-256 checksum");
                    }
                }
            }
            return Optional.empty();
        } catch (IOException | Problem failed) {
            return Optional.of(failed.getMessage());
        } finally {
            client.connectionPool().evictAll();
        }
    }

    /** Empty if the user has neither a conda tool nor a mirror. */
    Optional<String> server() {
        return Optional.of(environment.getOrDefault("CONDA_CHANNEL_ALIAS", ""))
                .filter(mirror -> !mirror.isBlank())
                .or(this::configuredAlias);
    }

    private Optional<String> configuredAlias() {
        return QUERIES.stream()
                .filter(query -> programs.find(query.program()).isPresent())
                .flatMap(query -> ALIAS.matcher(programs.capture(query.atMost(Duration.ofMinutes(1)))
                                .out())
                        .results())
                .map(found -> Objects.requireNonNullElse(found.group(1), found.group(2)))
                .findFirst();
    }

    private static Path get(OkHttpClient client, HttpUrl from, Path file) {
        try (var answer =
                client.newCall(new Request.Builder().url(from).build()).execute()) {
            if (!answer.isSuccessful()) {
                throw new IOException(from.redact() + " returned HTTP " + answer.code());
            }
            Files.copy(answer.body().byteStream(), file, StandardCopyOption.REPLACE_EXISTING);
            return file;
        } catch (IOException failed) {
            throw new Problem(String.valueOf(failed.getMessage()), "Check the network or CONDA_CHANNEL_ALIAS.", failed);
        }
    }
}
