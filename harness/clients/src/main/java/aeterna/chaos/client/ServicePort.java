package aeterna.chaos.client;

import static org.apiguardian.api.API.Status.INTERNAL;
import static org.apiguardian.api.API.Status.STABLE;

import aeterna.chaos.yaml.Yaml;
import java.util.List;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.apiguardian.api.API;

/** What the manifests reveal about a port of a Service, for {@link ClientProtocol#draft}. The harness implements it. */
@API(status = STABLE)
public interface ServicePort {
    /** {@code SERVICE:PORT}. */
    String address();

    /** Lowercase parts of its name, {@code appProtocol}, number and target port: {@code tcp-redis} gives {@code tcp} and {@code redis}. */
    List<String> words();

    /** Whether one of its {@link #words} matches a regular expression, such as {@code 3306|mysql}. */
    default boolean named(String pattern) {
        return words().stream().anyMatch(word -> word.matches(pattern));
    }

    /** Whether its names or probes suggest TLS. */
    boolean tls();

    /** The draft with a {@code tls} key for the certificate that the pods mount. */
    ClientDraft withTls(ClientDraft draft);

    /** The draft {@link #withTls}, if the port suggests {@link #tls}. */
    default ClientDraft withTlsIfNeeded(ClientDraft draft) {
        return tls() ? withTls(draft) : draft;
    }

    /** Whether the Service selects several pods, and neither a leader nor a proxy. */
    boolean mayReachReplica();

    /**
     * The pods' first environment variable whose name matches a regular expression, in the order of the expressions. Failing that, a key
     * of a mounted Secret counts as a variable: {@code root-password} as {@code ROOT_PASSWORD}.
     */
    Optional<Variable> variable(String... patterns);

    /** A probe of that type, such as {@code httpGet}, on this port; the readiness probe is preferred. */
    @API(status = INTERNAL)
    Optional<Yaml> probe(String type);

    /** The first match in the command of a readiness probe whose group 1 is this port. */
    @API(status = INTERNAL)
    Optional<MatchResult> readinessCommand(Pattern pattern);

    /** Whether the definition of one of its containers contains the text. */
    @API(status = INTERNAL)
    boolean containersMention(String text);

    /** The first match in a line of the pods' commands or mounted files. Comments are skipped. */
    @API(status = INTERNAL)
    default Optional<MatchResult> configured(Pattern pattern) {
        return Optional.empty();
    }

    /** The origin of a word that {@link #configured} found: the variable that it refers to, or a Secret that has the same value. */
    @API(status = INTERNAL)
    default Optional<Variable> valueOf(String word) {
        return Optional.empty();
    }

    /** Whether its Service also has that port. */
    @API(status = INTERNAL)
    default boolean serviceHasPort(int number) {
        return false;
    }

    /**
     * The origin of an environment variable.
     *
     * @param secret the Secret that holds it, if any
     * @param configMap the ConfigMap that holds it, if any
     * @param workload the workload that has it as a password in plain text, as {@code KIND/NAME}
     * @param key its key in that Secret or ConfigMap, or its name in that workload
     * @param text its value, if the manifests contain it
     */
    record Variable(
            Optional<String> secret,
            Optional<String> configMap,
            Optional<String> workload,
            String key,
            Optional<String> text) {
        /** A variable that a client cannot refer to through its workload. */
        public Variable(Optional<String> secret, Optional<String> configMap, String key, Optional<String> text) {
            this(secret, configMap, Optional.empty(), key, text);
        }

        /** Whether a client can refer to it, because a Secret, a ConfigMap or a workload holds it. */
        public boolean stored() {
            return secret.isPresent() || configMap.isPresent() || workload.isPresent();
        }

        /** Whether one object holds both variables. */
        public boolean storedWith(Variable other) {
            return stored()
                    && secret.equals(other.secret)
                    && configMap.equals(other.configMap)
                    && workload.equals(other.workload);
        }
    }
}
