package aeterna.chaos.aeterna.deploy;

import aeterna.chaos.image.BuildCache;
import aeterna.chaos.manifest.RemoteManifests;
import aeterna.chaos.model.Problem;
import aeterna.chaos.process.ProxyVariables;
import aeterna.chaos.time.Retries;
import aeterna.chaos.time.Timekeeper;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import okhttp3.Request;
import org.apache.commons.codec.digest.DigestUtils;

/**
 * Reads the manifests with which operators are installed.
 *
 * @param checksums the SHA-256 of each pinned URL. Only these are cached, because the content of another URL may change
 */
public record OperatorManifest(Map<String, String> checksums, Path cache, Retries retries) {
    /** Such a manifest has about a megabyte. */
    private static final Duration DOWNLOAD = Duration.ofSeconds(20);

    /** An address that does not answer is reported within seconds. */
    private static final Duration CONNECT = Duration.ofSeconds(3);

    /** Matches a container's image, but not the valueless {@code image} property of a CRD's schema. */
    private static final Pattern IMAGE = Pattern.compile("(?m)^[ -]*image: *[\"']?([\\w./:@-]+[:@][\\w.:-]+)[\"']? *$");

    public static OperatorManifest of(RealFlavours upstream) {
        return new OperatorManifest(
                upstream.checksums(),
                BuildCache.of(System.getenv()).folder().resolve("manifests"),
                new Retries(Timekeeper.system()));
    }

    /**
     * Reads the manifest and removes the need to pull at each start, so that the operator survives a registry outage.
     *
     * @param source a URL or a file
     * @param images replacement images, by the reference in the manifest
     */
    public String read(String source, Map<String, String> images) {
        var text = text(source);
        for (var image : images.entrySet()) {
            text = text.replace(image.getKey(), image.getValue());
        }
        return text.replace("imagePullPolicy: Always", "imagePullPolicy: IfNotPresent");
    }

    /** The images that its containers run. */
    public Set<String> images(String source) {
        return IMAGE.matcher(text(source))
                .results()
                .map(found -> found.group(1))
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /** Rejects an unreadable file. A URL is not fetched yet. */
    public static void check(String source) {
        if (!RemoteManifests.isUrl(source)) {
            file(source);
        }
    }

    private String text(String source) {
        if (!RemoteManifests.isUrl(source)) {
            return file(source);
        }
        return checksums.containsKey(source)
                ? pinned(source, checksums.get(source))
                : retries.of(() -> download(source));
    }

    /** A cached file is verified too, so one that was written only in part is downloaded again. */
    private String pinned(String address, String checksum) {
        var cached = cache.resolve(checksum + ".yaml");
        try {
            var stored = Files.exists(cached) ? Files.readAllBytes(cached) : new byte[0];
            if (DigestUtils.sha256Hex(stored).equals(checksum)) {
                return new String(stored, StandardCharsets.UTF_8);
            }
            var text = retries.of(() -> verified(address, checksum));
            Files.createDirectories(cache);
            Files.writeString(cached, text);
            return text;
        } catch (IOException failed) {
            throw new Problem(
                    "the cache " + cache + " cannot be used: " + failed,
                    "Make it writable, or set XDG_CACHE_HOME to another directory.",
                    failed);
        }
    }

    private static String verified(String address, String checksum) {
        var text = download(address);
        if (!DigestUtils.sha256Hex(text).equals(checksum)) {
            throw new Problem(
                    "the operator's manifest from " + address + " does not match its SHA-256 checksum",
                    "Check whether a proxy changes the download, or pass a file with --operator.");
        }
        return text;
    }

    private static String file(String name) {
        try {
            return Files.readString(Path.of(name));
        } catch (IOException | InvalidPathException unreadable) {
            throw new Problem(
                    "the operator's manifest '" + name + "' "
                            + (unreadable instanceof NoSuchFileException
                                    ? "does not exist"
                                    : "cannot be read: " + unreadable.getMessage()),
                    "Specify a file or URL with --operator.",
                    unreadable);
        }
    }

    private static String download(String address) {
        var client = ProxyVariables.ofProcess()
                .client()
                .connectTimeout(CONNECT)
                .callTimeout(DOWNLOAD)
                .build();
        try (var response =
                client.newCall(new Request.Builder().url(address).build()).execute()) {
            if (!response.isSuccessful()) {
                throw new IOException("answered " + response.code());
            }
            return response.body().string();
        } catch (IOException failed) {
            throw new Problem(
                    "cannot download the operator's manifest from " + address + ": " + failed.getMessage(),
                    "Try again later, pass a file with --operator, or build the component locally with --flavor COMPONENT=offline.",
                    failed);
        }
    }
}
