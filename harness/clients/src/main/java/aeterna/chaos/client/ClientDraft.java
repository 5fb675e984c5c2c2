package aeterna.chaos.client;

import static org.apiguardian.api.API.Status.INTERNAL;
import static org.apiguardian.api.API.Status.STABLE;

import aeterna.chaos.client.ServicePort.Variable;
import aeterna.chaos.yaml.YamlText;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.apiguardian.api.API;

/**
 * A client that {@code init} proposes: {@code ClientDraft.of(this, port.address()).with("topic", "orders").guessed("the topic")}.
 *
 * @param settings its keys, the address first
 * @param obstacle why it probably cannot run as written; it is then commented out, unless the stack has no other client
 */
@API(status = STABLE)
public record ClientDraft(
        ClientProtocol protocol,
        String service,
        @API(status = INTERNAL) List<DraftKey> settings,
        Optional<String> obstacle,
        @API(status = INTERNAL) PortMatch match) {
    /** How a port was recognised. If several protocols recognise one port, the earliest constant wins. */
    @API(status = INTERNAL)
    public enum PortMatch {
        /** By a protocol that does not rank its drafts. Extensions therefore win against the built-in fallbacks. */
        SPECIFIC(0),
        WEB_PROBE(3),
        HEALTH_SERVICE(4),
        KNOWN_GREETING(2),
        STORE_NAME(1),
        WEB_NAME(3),
        TLS_ONLY(5),
        UNKNOWN(6);

        private final int rank;

        PortMatch(int rank) {
            this.rank = rank;
        }

        /** Among the ports of one Service, the one with the lowest rank gets the client. */
        public int rank() {
            return rank;
        }
    }

    /** A key, its value as YAML, and a comment that may be empty. */
    @API(status = INTERNAL)
    public record DraftKey(String key, String value, String comment) {}

    /** A client with an address, as {@code SERVICE:PORT} or {@code SERVICE:PORT/PATH}. */
    public static ClientDraft of(ClientProtocol protocol, String address) {
        return new ClientDraft(protocol, address.split("[:/]", 2)[0], List.of(), Optional.empty(), PortMatch.SPECIFIC)
                .with(protocol.name(), address);
    }

    /** Adds a key whose value is a string. */
    public ClientDraft with(String key, String text) {
        return withYaml(key, YamlText.of(text));
    }

    /** Adds a key whose value is one line of YAML. */
    public ClientDraft withYaml(String key, String yaml) {
        var all = new ArrayList<>(settings);
        all.add(new DraftKey(key, yaml, ""));
        return new ClientDraft(protocol, service, List.copyOf(all), obstacle, match);
    }

    /** Marks the last key as a guess, with a comment that says what was assumed. */
    public ClientDraft guessed(String what) {
        var all = new ArrayList<>(settings);
        var last = all.removeLast();
        all.add(new DraftKey(
                last.key(), last.value(), (last.comment().isEmpty() ? "  # guessed: " : last.comment() + "; ") + what));
        return new ClientDraft(protocol, service, List.copyOf(all), obstacle, match);
    }

    @API(status = INTERNAL)
    public ClientDraft guessedUnless(boolean certain, String what) {
        return certain ? this : guessed(what);
    }

    @API(status = INTERNAL)
    public ClientDraft withPassword(Variable password, boolean certain) {
        var draft = password.secret()
                .map(name -> with("secret", name))
                .or(() -> password.workload().map(name -> with(ClientKeys.CREDENTIALS_FROM.name(), name)))
                .orElseGet(() -> with("configMap", password.configMap().orElseThrow()))
                .guessedUnless(certain, "it holds the password");
        return password.key().equals("password") ? draft : draft.with("passwordKey", password.key());
    }

    @API(status = INTERNAL)
    public ClientDraft matchedBy(PortMatch other) {
        return new ClientDraft(protocol, service, settings, obstacle, other);
    }

    /** Sets its {@link #obstacle}. */
    public ClientDraft blockedBy(String reason) {
        return new ClientDraft(protocol, service, settings, Optional.of(reason), match);
    }

    /** The YAML lines, without indentation. */
    @API(status = INTERNAL)
    public List<String> lines(String name) {
        var first = settings.get(0);
        var key = YamlText.of(name);
        if (settings.size() == 1) {
            return List.of(key + ": {" + first.key() + ": " + first.value() + "}" + first.comment());
        }
        var lines = new ArrayList<>(List.of(key + ":"));
        settings.forEach(setting -> lines.add("  " + setting.key() + ": " + setting.value() + setting.comment()));
        return lines;
    }
}
