package aeterna.chaos.image;

import aeterna.chaos.process.ProxyVariables;
import java.io.IOException;
import java.security.cert.CertificateException;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.IntStream;
import okhttp3.Call;
import okhttp3.Callback;
import okhttp3.Request;
import okhttp3.Response;
import org.apache.commons.lang3.exception.ExceptionUtils;

/**
 * Probes a registry's {@code /v2/} endpoint, at most three times per host and process. Docker would wait minutes for an unreachable one.
 * Thread-safe.
 */
final class HttpRegistryProbe implements RegistryProbe {
    private static final Duration CONNECT = Duration.ofSeconds(2);
    /** Also bounds the DNS lookup, which has no timeout of its own. */
    private static final Duration ALL = Duration.ofSeconds(4);

    private static final int ATTEMPTS = 3;

    /** What a firewall or a proxy answers in a registry's place. A registry itself answers 200 or 401. */
    private static final Set<Integer> BLOCKED = Set.of(403, 407);

    private final RegistryProbe once;
    private final Map<String, Boolean> answers = new ConcurrentHashMap<>();

    /** @param environment the source of the proxy variables */
    HttpRegistryProbe(Map<String, String> environment) {
        this(host -> ask(environment, host));
    }

    /** @param once makes a single request */
    HttpRegistryProbe(RegistryProbe once) {
        this.once = once;
    }

    @Override
    public boolean answers(String host) {
        // No backoff, because it would delay every command on an offline host.
        return answers.computeIfAbsent(
                host, asked -> IntStream.range(0, ATTEMPTS).anyMatch(attempt -> once.answers(asked)));
    }

    /** Whether an answer with that status comes from a registry, be it an overloaded one. */
    static boolean fromRegistry(int status) {
        return !BLOCKED.contains(status);
    }

    static boolean ask(Map<String, String> environment, String host) {
        var client = new ProxyVariables(environment)
                .client()
                .connectTimeout(CONNECT)
                .callTimeout(ALL)
                .followRedirects(false)
                .build();
        var asked = client.newCall(
                new Request.Builder().url("https://" + host + "/v2/").build());
        var reached = new CompletableFuture<Boolean>();
        asked.enqueue(new Callback() {
            @Override
            public void onResponse(Call call, Response response) {
                response.close();
                reached.complete(fromRegistry(response.code()));
            }

            @Override
            public void onFailure(Call call, IOException failure) {
                // Docker may trust a company's proxy that Java does not. A firewall that ends the handshake shows no
                // certificate.
                reached.complete(ExceptionUtils.indexOfType(failure, CertificateException.class) >= 0);
            }
        });
        try {
            return reached.get(ALL.toMillis(), TimeUnit.MILLISECONDS);
        } catch (ExecutionException | TimeoutException silent) {
            return false;
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            return false;
        } finally {
            client.dispatcher().executorService().shutdown();
        }
    }
}
