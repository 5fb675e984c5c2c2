package aeterna.chaos.cluster.kube;

import aeterna.chaos.cluster.kube.CredentialPlugin.PluginCredentials;
import aeterna.chaos.model.Problem;
import aeterna.chaos.time.Clock;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.http.BasicBuilder;
import io.fabric8.kubernetes.client.http.HttpClient;
import io.fabric8.kubernetes.client.http.HttpRequest;
import io.fabric8.kubernetes.client.http.HttpResponse;
import io.fabric8.kubernetes.client.http.Interceptor;
import io.fabric8.kubernetes.client.utils.TokenRefreshInterceptor;
import java.net.HttpURLConnection;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** Authenticates a client with a credential plugin, which runs again when its token expires or is rejected. Thread-safe. */
final class PluginLogin implements Interceptor {
    private static final String HEADER = TokenRefreshInterceptor.AUTHORIZATION;

    private final CredentialPlugin plugin;
    private final Clock clock;
    private PluginCredentials current;

    private PluginLogin(CredentialPlugin plugin, Clock clock, PluginCredentials first) {
        this.plugin = plugin;
        this.clock = clock;
        current = first;
    }

    /** Runs the plugin, and adds its client certificate to the settings. A client's certificate cannot be renewed. */
    static PluginLogin start(CredentialPlugin plugin, Config config, Clock clock) {
        var first = plugin.run();
        if (!first.certificate().isEmpty()) {
            config.setClientCertData(base64(first.certificate()));
            config.setClientKeyData(base64(first.key()));
            config.setClientKeyAlgo(Config.getKeyAlgorithm(null, config.getClientKeyData()));
        }
        return new PluginLogin(plugin, clock, first);
    }

    private static String base64(String pem) {
        return Base64.getEncoder().encodeToString(pem.getBytes(StandardCharsets.UTF_8));
    }

    /** Replaces fabric8's own renewal, which would run the plugin its own way. */
    void addTo(HttpClient.Builder client) {
        client.addOrReplaceInterceptor(TokenRefreshInterceptor.NAME, this);
    }

    @Override
    public void before(BasicBuilder request, HttpRequest original, RequestTags tags) {
        header(null).ifPresent(value -> request.setHeader(HEADER, value));
    }

    /** The server has not run a request that it rejected with 401, so sending it again repeats nothing. */
    @Override
    public CompletableFuture<Boolean> afterFailure(BasicBuilder request, HttpResponse<?> response, RequestTags tags) {
        if (response.code() != HttpURLConnection.HTTP_UNAUTHORIZED) {
            return CompletableFuture.completedFuture(false);
        }
        var rejected = response.request().header(HEADER);
        var renewed = header(rejected).filter(value -> !value.equals(rejected));
        renewed.ifPresent(value -> request.setHeader(HEADER, value));
        return CompletableFuture.completedFuture(renewed.isPresent());
    }

    /** @param rejected the header that the server has just rejected, or null. Another request may have renewed it already */
    private synchronized Optional<String> header(String rejected) {
        if (current.token().isEmpty()) {
            return Optional.empty();
        }
        if (bearer().equals(rejected) || !clock.wallTime().isBefore(current.expiry())) {
            try {
                current = plugin.run();
            } catch (Problem failed) {
                // Callers retry this type, so a rollback continues once the user has logged in again.
                throw new KubernetesClientException(failed.getMessage() + ". " + failed.remedy());
            }
        }
        return Optional.of(bearer());
    }

    private String bearer() {
        return "Bearer " + current.token();
    }
}
