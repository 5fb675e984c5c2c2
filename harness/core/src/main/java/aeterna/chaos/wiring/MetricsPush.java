package aeterna.chaos.wiring;

import aeterna.chaos.model.Problem;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import okhttp3.HttpUrl;
import okhttp3.MediaType;
import okhttp3.OkHttpClient;
import okhttp3.Request;
import okhttp3.RequestBody;

/** Sends a run's metrics to a Pushgateway. */
public record MetricsPush(HttpUrl url) {
    private static final Duration LIMIT = Duration.ofSeconds(10);
    private static final MediaType TEXT = MediaType.get("text/plain; version=0.0.4; charset=utf-8");

    /**
     * The Pushgateway at that URL; empty for an empty string.
     *
     * @throws Problem if the URL is invalid
     */
    public static Optional<MetricsPush> to(String url) {
        if (url.isEmpty()) {
            return Optional.empty();
        }
        var parsed = HttpUrl.parse(url);
        if (parsed == null) {
            throw new Problem(
                    "invalid Pushgateway URL '" + url + "'",
                    "Use a URL such as http://pushgateway:9091/metrics/job/aeterna-chaos.");
        }
        return Optional.of(new MetricsPush(parsed));
    }

    /** Replaces the earlier metrics with the file's. Returns the error, if any. */
    Optional<String> send(Path metrics) {
        var client = new OkHttpClient.Builder().callTimeout(LIMIT).build();
        var request = new Request.Builder()
                .url(url)
                .put(RequestBody.create(metrics.toFile(), TEXT))
                .build();
        try (var response = client.newCall(request).execute()) {
            return response.isSuccessful() ? Optional.empty() : Optional.of(url + " returned HTTP " + response.code());
        } catch (IOException unreachable) {
            return Optional.of(url + " is unreachable: " + unreachable.getMessage());
        } finally {
            client.dispatcher().executorService().shutdown();
            client.connectionPool().evictAll();
        }
    }
}
