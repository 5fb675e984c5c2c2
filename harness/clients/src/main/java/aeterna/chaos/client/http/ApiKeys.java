package aeterna.chaos.client.http;

import aeterna.chaos.client.ApiDescription;
import aeterna.chaos.client.ApiSource;
import aeterna.chaos.extension.Arguments;
import aeterna.chaos.extension.Key;
import aeterna.chaos.extension.ValueType;
import aeterna.chaos.yaml.FileText;
import aeterna.chaos.yaml.YamlText;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** Parses the {@code openapi} key of an HTTP client. */
public final class ApiKeys {
    private static final ValueType<String> LOCAL_FILE = ValueType.text()
            .where(
                    text -> !text.isBlank() && !text.contains("://"),
                    "Name a file. For a document that the application serves, write openapi: {get: /PATH}.");
    private static final Key<String> FILE = Key.optional("file", LOCAL_FILE, "The file, relative to the stack file.");
    private static final Key<String> GET = Key.optional(
            "get", ValueType.text().map(HttpProtocol::path), "The path at which the application serves it.");
    private static final Key<String> BASE_PATH = Key.optional(
            "basePath", ValueType.text().map(HttpProtocol::path), "Replaces the path of the first server.");
    private static final Key<List<String>> SKIP = Key.optional(
            "skip", ValueType.listOf(ValueType.text()), "Operations to leave out, such as `POST /mail` or `/admin/*`.");
    private static final Key<Boolean> WRITES = Key.optional(
                    "writes", ValueType.flag(), "`false` only reads. Required in an existing cluster.")
            .withDefault("true");

    public static final Key<Arguments> OPENAPI = Key.optional(
            "openapi",
            LOCAL_FILE
                    .map(file -> Arguments.parse("file: " + YamlText.of(file), List.of(FILE)))
                    .orMapping(ValueType.mapping(FILE, GET, BASE_PATH, SKIP, WRITES)
                            .where(keys -> keys.has(FILE) != keys.has(GET), "Specify either 'file' or 'get'.")),
            "An [OpenAPI document](openapi.md), whose operations the client calls. A string is its `file`.");

    private ApiKeys() {}

    private static Optional<Arguments> of(Arguments client) {
        return client.has(OPENAPI) ? client.find(OPENAPI) : Optional.empty();
    }

    /** Whether the client calls operations that change data. */
    static boolean generatesWrites(Arguments client) {
        return of(client).filter(keys -> keys.get(WRITES)).isPresent();
    }

    /**
     * Reads the client's document, if it has a file.
     *
     * @param directory the base of relative paths
     */
    public static Optional<ApiSource> source(Arguments client, Path directory) {
        return of(client).map(keys -> {
            var place = client.place(OPENAPI);
            var source = new ApiSource(
                    keys.find(FILE)
                            .map(file ->
                                    ValueType.at(place, () -> read(directory.resolve(file), keys.find(BASE_PATH)))),
                    keys.find(GET).orElse(""),
                    keys.find(BASE_PATH),
                    keys.find(SKIP).orElse(List.of()),
                    keys.get(WRITES));
            source.document().ifPresent(api -> ValueType.checkAt(place, () -> source.requireSkipsMatch(api)));
            return source;
        });
    }

    /** Reads a document from a file. */
    public static ApiDescription read(Path file, Optional<String> basePath) {
        if (Files.isRegularFile(file) && file.toFile().length() > ApiDescription.MOST_BYTES) {
            throw ApiDescription.tooLarge(file.toString());
        }
        return ApiDescription.read(file.normalize().toString(), FileText.of(file), basePath);
    }

    /** A probe has no parser, and generated writes reach the application's real data. */
    static void validateInExistingCluster(Arguments client) {
        of(client).ifPresent(keys -> {
            if (keys.has(GET)) {
                throw client.problem(
                        OPENAPI,
                        "in an existing cluster, the OpenAPI document must be a file",
                        "Save the application's document, and name it under 'file'.");
            }
            if (!keys.has(WRITES)) {
                throw client.problem(
                        OPENAPI,
                        "the client would call every operation that changes data, and its records would remain in the cluster",
                        "Consent with openapi: {file: FILE, writes: true}, or only read with writes: false.");
            }
        });
    }
}
