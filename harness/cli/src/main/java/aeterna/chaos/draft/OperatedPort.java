package aeterna.chaos.draft;

import aeterna.chaos.client.ClientDraft;
import aeterna.chaos.client.ServicePort;
import aeterna.chaos.client.ServicePort.Variable;
import aeterna.chaos.manifest.DataStore;
import aeterna.chaos.yaml.Yaml;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/**
 * The port for writes of a Service that an operator creates. It describes the login by the variables of the store's official image, so a
 * protocol that drafts a client for that image also drafts one for the operator.
 *
 * @param store its default port identifies the protocol, whichever port the address has
 * @param secured adds the {@code tls} key; empty for plain text
 */
record OperatedPort(
        String address, DataStore store, Map<String, Variable> variables, Optional<UnaryOperator<ClientDraft>> secured)
        implements ServicePort {
    static OperatedPort of(String service, DataStore store) {
        return of(service, store.port(), store);
    }

    static OperatedPort of(String service, int port, DataStore store) {
        return new OperatedPort(service + ":" + port, store, Map.of(), Optional.empty());
    }

    OperatedPort value(String name, String text) {
        return with(name, new Variable(Optional.empty(), Optional.empty(), "", Optional.of(text)));
    }

    OperatedPort secret(String name, String secret, String key) {
        return with(name, new Variable(Optional.of(secret), Optional.empty(), key, Optional.empty()));
    }

    /** @param reference a mapping with the Secret's {@code name} and {@code key} */
    OperatedPort secret(String name, Map<String, String> reference) {
        return reference.containsKey("name")
                ? secret(name, reference.get("name"), reference.getOrDefault("key", "password"))
                : this;
    }

    private OperatedPort with(String name, Variable variable) {
        var all = new LinkedHashMap<>(variables);
        all.put(name, variable);
        return new OperatedPort(address, store, all, secured);
    }

    OperatedPort securedBy(UnaryOperator<ClientDraft> tls) {
        return new OperatedPort(address, store, variables, Optional.of(tls));
    }

    @Override
    public List<String> words() {
        return List.of(String.valueOf(store.port()));
    }

    @Override
    public boolean tls() {
        return secured.isPresent();
    }

    @Override
    public ClientDraft withTls(ClientDraft draft) {
        return secured.map(tls -> tls.apply(draft)).orElseGet(() -> draft.withYaml("tls", "true"));
    }

    @Override
    public boolean mayReachReplica() {
        return false;
    }

    @Override
    public Optional<Variable> variable(String... patterns) {
        return DraftEnvironment.find(variables, patterns);
    }

    @Override
    public Optional<Yaml> probe(String type) {
        return Optional.empty();
    }

    @Override
    public Optional<MatchResult> readinessCommand(Pattern pattern) {
        return Optional.empty();
    }

    /** RabbitMQ's operator always adds the port of the management API. */
    @Override
    public boolean serviceHasPort(int number) {
        return store == DataStore.RABBITMQ && number == 15_672;
    }

    @Override
    public boolean containersMention(String text) {
        return false;
    }
}
