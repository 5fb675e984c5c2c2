package aeterna.chaos.client.stream;

import aeterna.chaos.client.ClientAdvice;
import aeterna.chaos.client.ClientProtocol;
import aeterna.chaos.client.Placeholder;
import aeterna.chaos.client.http.HttpProtocol;
import aeterna.chaos.extension.Arguments;
import java.util.Optional;
import java.util.Set;

/** A protocol that opens a stream of messages with an HTTP request. */
interface StreamProtocol extends ClientProtocol {
    /** How to get more messages from a quiet server, such as {@code add 'send'}. */
    String silenceRemedy();

    @Override
    default Set<Feature> features() {
        return Set.of(Feature.TLS, Feature.HEADERS, Feature.STREAMS);
    }

    @Override
    default Authentication authentication() {
        return Authentication.USER_AND_PASSWORD;
    }

    @Override
    default Optional<String> advice(String error, boolean tls) {
        return ClientAdvice.when(
                        error,
                        "^no message",
                        "if the server is usually this quiet, raise 'deadline' or " + silenceRemedy())
                .or(() -> ClientAdvice.aboutTls(error, tls));
    }

    @Override
    default void validate(String path, Arguments client) {
        HttpProtocol.path("/" + Placeholder.allowOnly(path));
    }
}
