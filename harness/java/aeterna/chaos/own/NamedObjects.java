package aeterna.chaos.own;

import aeterna.chaos.client.EndpointSpec;
import aeterna.chaos.client.EndpointSpec.Protocol;
import aeterna.chaos.client.SqlEndpoint;
import aeterna.chaos.cluster.Cluster;
import aeterna.chaos.stack.StackContext;
import aeterna.chaos.yaml.Yaml;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * What a stack's file only names, looked up in the cluster: Services with their ports, Secrets with their logins.
 *
 * @param kubectl the command by which users look there themselves
 */
record NamedObjects(Cluster cluster, String namespace, String kubectl) {
    /** Those of the stack on a testbed: the harness brings the command for its own. */
    static NamedObjects of(StackContext context) {
        return new NamedObjects(
                context.cluster(),
                context.namespace(),
                context.settings().testbed().disposable() ? "./chaos kubectl" : "kubectl");
    }

    /** How users see all objects of a kind, such as {@code pods}. */
    String listing(String kind) {
        return kubectl + " get " + kind + " -n " + namespace;
    }

    /** The Service through which a client comes. */
    Yaml service(ClientSpec client) {
        return cluster.manifest("v1", "Service", namespace, client.service())
                .orElseThrow(() -> client.place()
                        .problem(
                                "there is no Service '" + client.service() + "' in the namespace " + namespace,
                                "Name one that is there: " + listing("services") + "."));
    }

    /** The port of a Service that a client means. */
    static Yaml port(ClientSpec client, Yaml service) {
        var ports = service.listAt("spec", "ports");
        var meant = ports.stream()
                .filter(port -> client.port().isEmpty()
                        ? ports.size() == 1
                        : List.of(port.textAt("port"), port.textAt("name")).contains(Optional.of(client.port())))
                .findFirst();
        return meant.orElseThrow(() -> client.place()
                .problem(
                        client.port().isEmpty()
                                ? "the Service '" + client.service() + "' has " + ports.size() + " ports"
                                : "the Service '" + client.service() + "' has no port " + client.port(),
                        "It has "
                                + ports.stream()
                                        .flatMap(port -> port.textAt("port").stream())
                                        .collect(Collectors.joining(", "))
                                + "."));
    }

    /** A client's way in with its login. */
    EndpointSpec endpoint(ClientSpec client, String address) {
        return new EndpointSpec(
                client.name(),
                client.protocol(),
                address,
                client.dialogue(client.protocol() == Protocol.HTTP ? basicLogin(client) : Map.of()),
                switch (client.protocol()) {
                    case POSTGRES -> Optional.of(databaseLogin(client));
                    case REDIS -> client.secret().map(name -> redisLogin(client, name));
                    default -> Optional.empty();
                },
                client.exchange(),
                client.deadline());
    }

    /** Many a Redis has a password alone. */
    private SqlEndpoint.Login redisLogin(ClientSpec client, String name) {
        return new SqlEndpoint.Login(found(name, "username").orElse(""), secret(client, name, "password"), "");
    }

    private Map<String, String> basicLogin(ClientSpec client) {
        return client.secret()
                .map(name -> secret(client, name, "username") + ":" + secret(client, name, "password"))
                .map(login -> Base64.getEncoder().encodeToString(login.getBytes(StandardCharsets.UTF_8)))
                .map(login -> Map.of("Authorization", "Basic " + login))
                .orElse(Map.of());
    }

    private SqlEndpoint.Login databaseLogin(ClientSpec client) {
        var name = client.secret()
                .orElseThrow(() -> client.place()
                        .problem(
                                "the client '" + client.name() + "' has no login",
                                "Say secret: NAME, a Secret with username and password."));
        return new SqlEndpoint.Login(secret(client, name, "username"), secret(client, name, "password"), client.path());
    }

    private Optional<String> found(String secret, String key) {
        return cluster.manifest("v1", "Secret", namespace, secret)
                .flatMap(one -> one.textAt("data", key))
                .map(text -> new String(Base64.getDecoder().decode(text), StandardCharsets.UTF_8));
    }

    private String secret(ClientSpec client, String name, String key) {
        return found(name, key)
                .orElseThrow(() -> client.place()
                        .problem(
                                "there is no Secret '" + name + "' with a " + key + " in the namespace " + namespace,
                                client.protocol() == Protocol.REDIS
                                        ? "Name one that has a password, and a username where there is one."
                                        : "Name one that has username and password."));
    }
}
