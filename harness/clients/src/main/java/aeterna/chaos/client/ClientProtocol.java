package aeterna.chaos.client;

import static org.apiguardian.api.API.Status.INTERNAL;
import static org.apiguardian.api.API.Status.STABLE;

import aeterna.chaos.extension.Arguments;
import aeterna.chaos.extension.Descriptor;
import aeterna.chaos.extension.Key;
import aeterna.chaos.model.Problem;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.apiguardian.api.API;

/**
 * A protocol for the clients of a stack file. Its name is the key of the client's address, as in {@code redis: "cache:6379"}.
 *
 * <p>List an implementation in {@code META-INF/services/aeterna.chaos.client.ClientProtocol}, and test it with {@code ProtocolContract}.
 * It runs on testbeds only, because the probe pods in an existing cluster contain only the harness's protocols.
 */
@API(status = STABLE)
public interface ClientProtocol extends Descriptor {
    /** Creates a client's endpoint, without connecting. The harness names it after the client, and removes credentials from its errors. */
    Endpoint endpoint(EndpointSpec client);

    /** What it supports besides reads. A stack file that needs another feature is rejected. */
    default Set<Feature> features() {
        return Set.of();
    }

    /** Which credentials it takes from the client's {@code secret}. */
    default Authentication authentication() {
        return Authentication.NONE;
    }

    /** Its own keys, besides the address and the keys that protocols share. */
    default List<Key<?>> keys() {
        return List.of();
    }

    /** The schemes of addresses that are written as URLs. The one with the protocol's name decides whether TLS is on by default. */
    default List<UrlScheme> schemes() {
        return List.of(new UrlScheme(name(), 0, false));
    }

    /**
     * Checks a client when the stack file is read. By default, it rejects any path.
     *
     * @param path the address after its first slash; may be empty
     * @throws Problem if the client is invalid; it is reported at the address, unless {@link Arguments#problem} created it
     */
    default void validate(String path, Arguments client) {
        if (!path.isEmpty()) {
            throw new Problem("a " + name() + " address cannot have a path", "Use SERVICE:PORT.");
        }
    }

    /** Throws a {@link Problem} if this client cannot read its registers from single pods. */
    @API(status = INTERNAL)
    default void validateInstanceReads(Arguments client) {}

    /** Whether this client can write. Override it if that depends on the client's keys. */
    default boolean writes(Arguments client) {
        return features().contains(Feature.WRITES);
    }

    /** Whether the stack file spells out a write, which is then sent even without a data check. */
    @API(status = INTERNAL)
    default boolean declaresWrite(Arguments client) {
        return false;
    }

    /** Whether its writes are found and proven only when an experiment's clients start. */
    @API(status = INTERNAL)
    default boolean generatesRecords(Arguments client) {
        return false;
    }

    /** Whether any request of this client could change data. */
    @API(status = INTERNAL)
    default boolean mayChangeData(Arguments client) {
        return writes(client);
    }

    /** Throws a {@link Problem} if this client would write to an application's data in an existing cluster without consent. */
    @API(status = INTERNAL)
    default void validateInExistingCluster(String path, Arguments client) {}

    /** The key without which a client cannot find its leader, if there is one. */
    @API(status = INTERNAL)
    default Optional<Key<?>> leaderKey() {
        return Optional.empty();
    }

    /** The client that {@code init} writes for a port; empty if the port does not look like this protocol. */
    default Optional<ClientDraft> draft(ServicePort port) {
        return Optional.empty();
    }

    /** Lines of YAML that make a client {@link #writes write}. {@code init} shows them as a comment below a draft that does not. */
    default List<String> writeExample() {
        return List.of();
    }

    /** What to change in the stack file if a steady check fails with this error. By default, it recognises a TLS mismatch. */
    default Optional<String> advice(String error, boolean tls) {
        return features().contains(Feature.TLS) ? ClientAdvice.aboutTls(error, tls) : Optional.empty();
    }

    /** An optional ability of a protocol. */
    enum Feature {
        /** It writes keys and reads them back, so a client can be listed under {@code noDataLoss}. */
        WRITES("writes"),
        /** Its servers are meant to keep every acknowledged write, so {@code init} does not suggest that it may be a cache. */
        DURABLE("durable"),
        /** It takes the key {@code tls}, and applies {@link EndpointSpec#tls}. */
        TLS("TLS"),
        /** It takes the key {@code headers}, and sends {@link EndpointSpec#headers}. */
        HEADERS("headers"),
        /** {@link Reply#instance} of a ping is the IP address, name or DNS name of the leader's pod. */
        NAMES_INSTANCE("finds the leader"),
        /** Its servers allow about 100 connections, so a client stays below that. */
        LIMITED_CONNECTIONS("limits connections"),
        /** Its endpoints have {@link Endpoint#registers}, for the consistency promises. */
        @API(status = INTERNAL)
        REGISTERS("registers"),
        /** Its endpoints have {@link Endpoint#transactions}. */
        @API(status = INTERNAL)
        TRANSACTIONS("transactions"),
        /** Each acknowledgement has the primary's timeline, which reveals a second primary. */
        @API(status = INTERNAL)
        TIMELINES("detects two primaries"),
        /** Its endpoints have a {@link Endpoint#queue}, so a client that writes also consumes. */
        @API(status = INTERNAL)
        QUEUE("consumes messages"),
        /** It holds one connection open, and reports each end of it. */
        @API(status = INTERNAL)
        STREAMS("counts disconnects"),
        /** It does not interpret responses, so {@code init} lists its clients last. */
        @API(status = INTERNAL)
        RAW("raw bytes");

        private final String label;

        Feature(String label) {
            this.label = label;
        }

        @Override
        public String toString() {
            return label;
        }
    }

    /** What {@link EndpointSpec#credentials} contains. */
    enum Authentication {
        /** Nothing: the key {@code secret} is rejected. */
        NONE,
        /** A password if the client has a Secret, and a user name if there is one. */
        PASSWORD,
        /** A user name and a password if the client has a Secret. */
        USER_AND_PASSWORD,
        /** Always a user name. The password is empty if the client has only a TLS certificate. */
        REQUIRED
    }

    /**
     * A URL scheme.
     *
     * @param port its default port; 0 if it has none
     * @param tls whether it turns TLS on
     */
    record UrlScheme(String name, int port, boolean tls) {}
}
