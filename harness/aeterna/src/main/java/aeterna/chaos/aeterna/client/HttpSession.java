package aeterna.chaos.aeterna.client;

import aeterna.chaos.client.ClientSession;
import aeterna.chaos.client.LocalPorts;
import aeterna.chaos.client.Reply;
import aeterna.chaos.client.http.HttpOnce;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import okhttp3.Request;

/** A session in which each write and each read is one HTTP request. */
record HttpSession(
        HttpOnce http,
        Function<String, Request> writeRequest,
        HttpOnce.Meaning writeResult,
        Supplier<Request> readRequest,
        HttpOnce.Meaning readResult,
        Optional<KeyRead> keyRead)
        implements ClientSession {
    /** The read of one written key. */
    record KeyRead(Function<String, Request> request, Function<String, HttpOnce.Meaning> result) {}

    /** For a service that cannot read a single key. */
    HttpSession(
            HttpOnce http,
            Function<String, Request> writeRequest,
            HttpOnce.Meaning writeResult,
            Supplier<Request> readRequest,
            HttpOnce.Meaning readResult) {
        this(http, writeRequest, writeResult, readRequest, readResult, Optional.empty());
    }

    @Override
    public Reply write(String key, Duration within) {
        return http.send(writeRequest.apply(key), within, writeResult);
    }

    @Override
    public Reply read(Duration within) {
        return http.send(readRequest.get(), within, readResult).ofRead();
    }

    @Override
    public Reply readKey(String key, Duration within) {
        return keyRead.map(read -> http.send(
                                read.request().apply(key), within, read.result().apply(key))
                        .ofRead())
                .orElseGet(() -> read(within));
    }

    @Override
    public Optional<LocalPorts> localPorts() {
        return Optional.of(http.localPorts());
    }

    @Override
    public void close() {
        http.close();
    }
}
