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
 * Looks up the Services and Secrets that a stack file refers to.
 *
 * @param kubectl the kubectl command to show in messages
 */
record StackObjects(Cluster cluster, String namespace, String kubectl) {
    /** Those of the stack on a testbed: the harness brings the command for its own. */
    static StackObjects of(StackContext context) {
        return new StackObjects(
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
                                "the Service '" + client.service() + "' does not exist in the namespace " + namespace,
                                "List the Services with: " + listing("services") + "."));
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
                        "Specify one of its ports: "
                                + ports.stream()
                                        .flatMap(port -> port.textAt("port").stream())
                                        .collect(Collectors.joining(", "))
                                + "."));
    }

    /** A client's endpoint, with its credentials. */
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

    /** Redis often has a password and no user name. */
    private SqlEndpoint.Login redisLogin(ClientSpec client, String name) {
        var user = client.credentials().usernameKey().isPresent()
                ? username(client, name)
                : client.credentials()
                        .username()
                        .or(() -> found(name, "username"))
                        .orElse("");
        return new SqlEndpoint.Login(user, password(client, name), "");
    }

    private String username(ClientSpec client, String name) {
        var credentials = client.credentials();
        return credentials
                .username()
                .orElseGet(() -> secret(client, name, credentials.usernameKey().orElse("username")));
    }

    private String password(ClientSpec client, String name) {
        return secret(client, name, client.credentials().passwordKey());
    }

    private Map<String, String> basicLogin(ClientSpec client) {
        return client.secret()
                .map(name -> username(client, name) + ":" + password(client, name))
                .map(login -> Base64.getEncoder().encodeToString(login.getBytes(StandardCharsets.UTF_8)))
                .map(login -> Map.of("Authorization", "Basic " + login))
                .orElse(Map.of());
    }

    private SqlEndpoint.Login databaseLogin(ClientSpec client) {
        var name = client.secret()
                .orElseThrow(() -> client.place()
                        .problem(
                                "the client '" + client.name() + "' has no credentials",
                                "Add secret: NAME, for a Secret with the keys username and password."));
        return new SqlEndpoint.Login(username(client, name), password(client, name), client.path());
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
                                "no Secret '" + name + "' with the key '" + key + "' exists in the namespace "
                                        + namespace,
                                "Check 'secret'. For other key names, set 'passwordKey' and 'usernameKey'."));
    }
}
