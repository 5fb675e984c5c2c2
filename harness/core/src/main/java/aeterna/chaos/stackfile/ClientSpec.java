package aeterna.chaos.stackfile;

import aeterna.chaos.client.ApiSource;
import aeterna.chaos.client.ClientAdvice;
import aeterna.chaos.client.ClientKeys;
import aeterna.chaos.client.ClientProtocol;
import aeterna.chaos.client.ClientProtocol.Feature;
import aeterna.chaos.client.http.ApiKeys;
import aeterna.chaos.client.http.ClientHeader;
import aeterna.chaos.client.http.HttpProtocol;
import aeterna.chaos.extension.Arguments;
import aeterna.chaos.model.Problem;
import aeterna.chaos.yaml.Yaml;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;

/**
 * One entry of {@code clients} in a stack file.
 *
 * @param place the position of the address in the stack file
 * @param arguments the values of all its keys
 * @param tls the settings under {@code tls}; empty for plain text
 * @param every the interval between requests, for each of the two streams: new connections and reused ones
 * @param deadline the timeout of a request
 * @param latencyLimit the latency above which a request is bad; at most the deadline
 * @param secretNames the name of each Secret in the cluster, by its name in the file
 * @param api its OpenAPI document, if it has one
 */
public record ClientSpec(
        String name,
        ClientProtocol protocol,
        ClientAddress address,
        Yaml place,
        Arguments arguments,
        Optional<Arguments> tls,
        Duration every,
        Duration deadline,
        Duration latencyLimit,
        Map<String, String> secretNames,
        Optional<ApiSource> api) {
    /** An error at the position of its address. */
    public Problem problem(String what, String remedy) {
        return place.problem(what, remedy);
    }

    public String service() {
        return address.service();
    }

    /** The number or name of the Service's port; empty if the Service has only one. */
    public String port() {
        return address.port();
    }

    /** The namespace of its Service, unless that is the stack's. */
    public Optional<String> otherNamespace() {
        return address.namespace();
    }

    public String namespace(String stackNamespace) {
        return otherNamespace().orElse(stackNamespace);
    }

    public ServiceRef serviceRef() {
        return address.serviceRef(place);
    }

    /** The Secret with the credentials. */
    public Optional<String> secret() {
        return arguments.find(ClientKeys.SECRET).map(secretNames::get);
    }

    /** All Secrets that it reads, as {@code NAME} or {@code NAMESPACE/NAME}. */
    public List<String> secrets() {
        return secretNames.values().stream().distinct().toList();
    }

    /** Drops the stack's own namespace, so that a Secret has only one name. */
    static Map<String, String> secretsOf(Arguments arguments, Optional<Arguments> tls, Optional<String> namespace) {
        var names = new ArrayList<String>();
        arguments.find(ClientKeys.SECRET).ifPresent(names::add);
        if (arguments.has(ClientKeys.SENTINEL_SECRET)) {
            names.add(arguments.get(ClientKeys.SENTINEL_SECRET));
        }
        tls.flatMap(settings -> settings.find(ClientKeys.CA)).ifPresent(names::add);
        tls.flatMap(settings -> settings.find(ClientKeys.CERTIFICATE)).ifPresent(names::add);
        for (var header : ClientHeader.of(arguments).values()) {
            header.source().ifPresent(source -> names.add(source.get(ClientHeader.SECRET)));
        }
        var secrets = new LinkedHashMap<String, String>();
        names.forEach(name -> secrets.put(name, name.replaceFirst("^" + namespace.orElse("") + "/", "")));
        return secrets;
    }

    public ClientSpec withSecrets(UnaryOperator<String> names) {
        var renamed = new LinkedHashMap<>(secretNames);
        renamed.replaceAll((written, secret) -> names.apply(secret));
        return new ClientSpec(
                name, protocol, address, place, arguments, tls, every, deadline, latencyLimit, renamed, api);
    }

    /** With its OpenAPI document, whose file is relative to that directory. */
    public ClientSpec withApi(Path directory) {
        return new ClientSpec(
                name,
                protocol,
                address,
                place,
                arguments,
                tls,
                every,
                deadline,
                latencyLimit,
                secretNames,
                protocol instanceof HttpProtocol ? ApiKeys.source(arguments, directory) : Optional.empty());
    }

    /** How long the store keeps a write, if not for ever. */
    public Optional<Duration> expiry() {
        return arguments.find(ClientKeys.EXPIRY);
    }

    /** The pods that must have its writes, if they can be more than those that its Service selects. */
    public Optional<InstancesSpec> instances() {
        return supports(Feature.REGISTERS)
                ? Optional.of(arguments.find(InstancesSpec.INSTANCES).orElse(InstancesSpec.DEFAULT))
                : Optional.empty();
    }

    /** Whether the file sets its request interval. */
    public boolean hasOwnRate() {
        return arguments.has(ClientSection.EVERY);
    }

    public ClientAdvice advice() {
        return new ClientAdvice(protocol, tls.isPresent());
    }

    public boolean supports(Feature feature) {
        return protocol.features().contains(feature);
    }

    /** Whether the client can write values and read them back. */
    public boolean writes() {
        return protocol.writes(arguments);
    }
}
