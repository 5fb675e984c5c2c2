package aeterna.chaos.cluster.docker.testbed;

import aeterna.chaos.archive.ImageArchive;
import aeterna.chaos.model.testbed.ImageReference;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.net.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import javax.net.SocketFactory;
import okhttp3.HttpUrl;
import okhttp3.MediaType;
import okhttp3.OkHttpClient;
import okhttp3.Request;
import okhttp3.RequestBody;
import okhttp3.Response;
import org.apache.commons.codec.digest.DigestUtils;
import org.apache.commons.compress.compressors.gzip.GzipCompressorOutputStream;
import org.apache.commons.compress.compressors.gzip.GzipParameters;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Uploads images with the OCI distribution API. Docker's own push is not used, because a daemon in a VM may not reach the registry. */
final class RegistryClient {
    /** The repository that has every uploaded image and layer, tagged with its id. */
    static final String STORE = "aeterna-chaos-store";

    private static final JsonMapper JSON = JsonMapper.builder().build();
    private static final String MANIFEST = "application/vnd.oci.image.manifest.v1+json";
    private static final String CONFIG = "application/vnd.oci.image.config.v1+json";
    private static final String LAYER = "application/vnd.oci.image.layer.v1.tar+";
    private static final String GZIP_MAGIC = "1f8b08";
    private static final String ZSTD_MAGIC = "28b52ffd";
    private static final Duration CONNECT = Duration.ofSeconds(10);

    /** The registry syncs a layer to disk before it responds. */
    private static final Duration SILENCE = Duration.ofMinutes(3);

    private final HttpUrl api;
    private final OkHttpClient http;

    /** @param address the host and the port */
    RegistryClient(String address, SocketFactory sockets) {
        http = new OkHttpClient.Builder()
                .socketFactory(sockets)
                .proxy(Proxy.NO_PROXY)
                .connectTimeout(CONNECT)
                .readTimeout(SILENCE)
                .writeTimeout(SILENCE)
                .build();
        api = HttpUrl.get("http://" + address + "/v2/");
    }

    boolean responds() {
        try (var response = http.newBuilder()
                .callTimeout(CONNECT)
                .build()
                .newCall(request("").build())
                .execute()) {
            return response.isSuccessful();
        } catch (IOException silent) {
            return false;
        }
    }

    /** The manifest of an image that was uploaded before. */
    Optional<JsonNode> stored(String id) throws IOException {
        return manifest(STORE, key("image", id));
    }

    /** Uploads the layers that the registry lacks, and returns the image's manifest. */
    JsonNode store(String id, ImageArchive.ImageFiles image) throws IOException {
        var config = upload(image.config(), CONFIG);
        var layers = new ArrayList<JsonNode>();
        for (var layer : image.layers()) {
            // A manifest for each layer records its compressed digest, so a rebuild compresses only what has changed.
            var key = key("layer", layer.diffId());
            var known = manifest(STORE, key);
            var single = known.isPresent()
                    ? known.get()
                    : put(STORE, key, manifestOf(config, List.of(uploadLayer(layer.file()))));
            layers.add(single.path("layers").get(0));
        }
        return put(STORE, key("image", id), manifestOf(config, layers));
    }

    /** Points a tag at a stored image. A mirror is asked for a name without its registry. */
    void tag(JsonNode manifest, ImageReference name) throws IOException {
        if (manifest(name.repository(), name.tag()).equals(Optional.of(manifest))) {
            return;
        }
        for (var digest : manifest.findValues("digest")) {
            var mount = name.repository() + "/blobs/uploads/?from=" + STORE + "&mount=" + digest.asString();
            send(request(mount).post(RequestBody.create(new byte[0])), Set.of(201))
                    .close();
        }
        put(name.repository(), name.tag(), manifest);
    }

    /** Whether the nodes get an image of that name from this registry. */
    boolean serves(ImageReference name) throws IOException {
        return name.digest().isEmpty()
                && manifest(name.repository(), name.tag()).isPresent();
    }

    /** The build that has the manifest with that digest; empty if this registry did not serve it. */
    Optional<String> build(ImageReference name) throws IOException {
        return manifest(name.repository(), name.digest())
                .map(manifest -> manifest.at("/config/digest").asString());
    }

    private static String key(String kind, String digest) {
        return kind + "-" + digest.replace(':', '-');
    }

    private static JsonNode manifestOf(JsonNode config, List<JsonNode> layers) {
        var manifest = JSON.createObjectNode().put("schemaVersion", 2).put("mediaType", MANIFEST);
        manifest.set("config", config);
        manifest.putArray("layers").addAll(layers);
        return manifest;
    }

    /** Layers are compressed because every node keeps them beside the unpacked files. */
    private JsonNode uploadLayer(Path file) throws IOException {
        String magic;
        try (var in = Files.newInputStream(file)) {
            magic = HexFormat.of().formatHex(in.readNBytes(4));
        }
        if (magic.startsWith(GZIP_MAGIC) || magic.equals(ZSTD_MAGIC)) {
            return upload(file, LAYER + (magic.equals(ZSTD_MAGIC) ? "zstd" : "gzip"));
        }
        var fastest = new GzipParameters();
        fastest.setCompressionLevel(1);
        fastest.setBufferSize(1 << 16);
        var compressed = file.resolveSibling("compressed");
        try (var out = new GzipCompressorOutputStream(Files.newOutputStream(compressed), fastest)) {
            Files.copy(file, out);
        }
        return upload(compressed, LAYER + "gzip");
    }

    private JsonNode upload(Path file, String mediaType) throws IOException {
        String digest;
        try (var in = new BufferedInputStream(Files.newInputStream(file), 1 << 16)) {
            digest = "sha256:" + DigestUtils.sha256Hex(in);
        }
        HttpUrl target;
        try (var begun = send(request(STORE + "/blobs/uploads/").post(RequestBody.create(new byte[0])), Set.of(202))) {
            target = api.newBuilder(begun.header("Location", ""))
                    .addQueryParameter("digest", digest)
                    .build();
        }
        var body = RequestBody.create(file.toFile(), MediaType.get("application/octet-stream"));
        send(new Request.Builder().url(target).put(body), Set.of(201)).close();
        return JSON.createObjectNode()
                .put("mediaType", mediaType)
                .put("digest", digest)
                .put("size", Files.size(file));
    }

    private Optional<JsonNode> manifest(String repository, String tag) throws IOException {
        // A registry that is killed during an upload leaves an empty file in the store. Uploading again replaces it.
        var expected = repository.equals(STORE) ? Set.of(200, 404, 500) : Set.of(200, 404);
        try (var response = send(request(repository + "/manifests/" + tag).header("Accept", MANIFEST), expected)) {
            return response.isSuccessful()
                    ? Optional.of(JSON.readTree(response.body().string()))
                    : Optional.empty();
        }
    }

    private JsonNode put(String repository, String tag, JsonNode manifest) throws IOException {
        var body = RequestBody.create(JSON.writeValueAsBytes(manifest), MediaType.get(MANIFEST));
        send(request(repository + "/manifests/" + tag).put(body), Set.of(201)).close();
        return manifest;
    }

    private Request.Builder request(String path) {
        return new Request.Builder().url(api + path);
    }

    private Response send(Request.Builder builder, Set<Integer> expected) throws IOException {
        var request = builder.build();
        var response = http.newCall(request).execute();
        if (expected.contains(response.code())) {
            return response;
        }
        throw new IOException(request.method() + " " + request.url().encodedPath() + " returned " + response.code()
                + " " + response.body().string().strip());
    }
}
