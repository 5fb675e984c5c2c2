package org.example;

import aeterna.chaos.client.ClientDraft;
import aeterna.chaos.client.ClientProtocol;
import aeterna.chaos.client.ClientSession;
import aeterna.chaos.client.Endpoint;
import aeterna.chaos.client.EndpointSpec;
import aeterna.chaos.client.Reply;
import aeterna.chaos.client.ServicePort;
import aeterna.chaos.extension.Arguments;
import aeterna.chaos.extension.Key;
import aeterna.chaos.extension.ValueType;
import aeterna.chaos.model.Op;
import aeterna.chaos.model.Problem;
import java.io.IOException;
import java.net.Proxy;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import okhttp3.OkHttpClient;
import okhttp3.Request;
import okhttp3.RequestBody;
import okhttp3.Response;

/** Uploads files to a WebDAV server. Unlike an {@code http} client, it counts a truncated or corrupted file as lost. */
public final class WebDavProtocol implements ClientProtocol {
    private static final Key<Integer> BYTES = Key.optional(
                    "bytes", ValueType.integer(32, 1 << 20), "The size of each file.")
            .withDefault("4096");

    @Override
    public String name() {
        return "webdav";
    }

    @Override
    public String description() {
        return "`SERVICE:PORT/DIRECTORY`. The client uploads files, and compares their content afterwards.";
    }

    @Override
    public Set<Feature> features() {
        return Set.of(Feature.WRITES, Feature.DURABLE);
    }

    @Override
    public List<Key<?>> keys() {
        return List.of(BYTES);
    }

    @Override
    public void validate(String path, Arguments client) {
        if (!path.matches("[\\w-]+(/[\\w-]+)*")) {
            throw new Problem("invalid directory '" + path + "'", "Use an address such as \"uploads:80/files\".");
        }
    }

    @Override
    public Optional<ClientDraft> draft(ServicePort port) {
        return port.named("(web)?dav")
                ? Optional.of(ClientDraft.of(this, port.address() + "/files").guessed("a writable directory"))
                : Optional.empty();
    }

    @Override
    public Endpoint endpoint(EndpointSpec client) {
        return new Directory(client);
    }

    private static final class Directory implements Endpoint {
        private final String url;
        private final int bytes;
        private final Duration deadline;

        /** nginx cannot list files with PROPFIND, so the read-back requests each file that was sent. */
        private final Set<String> sent = ConcurrentHashMap.newKeySet();

        Directory(EndpointSpec client) {
            url = "http://" + client.address() + "/" + client.path() + "/";
            bytes = client.get(BYTES);
            deadline = client.deadline();
        }

        @Override
        public ClientSession open(Op.Connection connection) {
            return new Uploader(connection);
        }

        @Override
        public Reply ping() {
            try (var session = open(Op.Connection.NEW)) {
                return session.read(deadline);
            }
        }

        @Override
        public Map<String, Integer> storedKeys(String prefix) throws IOException {
            var stored = new HashMap<String, Integer>();
            try (var session = new Uploader(Op.Connection.REUSED)) {
                for (var key : sent) {
                    if (key.startsWith(prefix) && session.isIntact(key)) {
                        stored.put(key, 1);
                    }
                }
            }
            return stored;
        }

        private byte[] content(String key) {
            return Arrays.copyOf(key.repeat(bytes / key.length() + 1).getBytes(StandardCharsets.UTF_8), bytes);
        }

        private final class Uploader implements ClientSession {
            private final Op.Connection connection;

            /** A retry or a redirect would hide an outage. Each call sets its own timeout. */
            private final OkHttpClient http = new OkHttpClient.Builder()
                    .retryOnConnectionFailure(false)
                    .followRedirects(false)
                    .readTimeout(Duration.ZERO)
                    .proxy(Proxy.NO_PROXY)
                    .build();

            Uploader(Op.Connection connection) {
                this.connection = connection;
            }

            @Override
            public Reply write(String key, Duration within) {
                sent.add(key);
                return reply(request(key).put(RequestBody.create(content(key))), within);
            }

            @Override
            public Reply read(Duration within) {
                return reply(request("").head(), within).ofRead();
            }

            @Override
            public Reply readKey(String key, Duration within) {
                try (var response = send(request(key), within)) {
                    if (response.code() == 404) {
                        return Reply.found(false);
                    }
                    var body = response.body().bytes();
                    if (response.code() == 200 && Arrays.equals(body, content(key))) {
                        return Reply.found(true);
                    }
                    return response.code() == 200
                                    && sent.stream().anyMatch(other -> Arrays.equals(body, content(other)))
                            ? Reply.wrong("another file's content")
                            : Reply.fail("HTTP " + response.code() + " without the file");
                } catch (IOException failed) {
                    return Reply.fail(failed.toString());
                }
            }

            /** Only a definite response may make a file count as lost. */
            boolean isIntact(String key) throws IOException {
                try (var response = send(request(key), deadline)) {
                    if (response.code() != 200 && response.code() != 404) {
                        throw new IOException("HTTP " + response.code() + " for " + key);
                    }
                    return Arrays.equals(response.body().bytes(), content(key));
                }
            }

            /** An error is UNKNOWN, because the server may have stored the file anyway. */
            private Reply reply(Request.Builder request, Duration within) {
                try (var response = send(request, within)) {
                    return response.isSuccessful() ? Reply.ok("", 0) : Reply.unknown("HTTP " + response.code());
                } catch (IOException failed) {
                    return Reply.unknown(failed.toString());
                }
            }

            private Request.Builder request(String file) {
                var request = new Request.Builder().url(url + file);
                return connection == Op.Connection.NEW ? request.header("Connection", "close") : request;
            }

            private Response send(Request.Builder request, Duration within) throws IOException {
                var call = http.newCall(request.build());
                call.timeout().timeout(within.toNanos(), TimeUnit.NANOSECONDS);
                return call.execute();
            }

            @Override
            public void close() {
                http.connectionPool().evictAll();
            }
        }
    }
}
