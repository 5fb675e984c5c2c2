package aeterna.chaos.own;

import aeterna.chaos.yaml.Yaml;
import java.util.Optional;
import java.util.function.UnaryOperator;

/**
 * A key of a Secret that a client refers to.
 *
 * @param secret {@code NAME} in the stack's namespace, or {@code NAMESPACE/NAME}
 * @param place the position of the reference in the stack file
 */
public record SecretKeyRef(String secret, String key, Yaml place) {
    /** Reads the name of a Secret. The stack's own namespace is dropped, so that a Secret has only one name. */
    static String name(Yaml value, Optional<String> namespace) {
        if (!value.isText() || !value.text().matches("([a-z0-9][a-z0-9-]*/)?[a-z0-9][a-z0-9.-]*")) {
            // The value is not quoted, because it may be the credential itself.
            throw value.problem(
                    "this is not the name of a Secret",
                    "Use NAME, or NAMESPACE/NAME for a Secret in another namespace.");
        }
        return namespace
                .map(own -> value.text().replaceFirst("^" + own + "/", ""))
                .orElse(value.text());
    }

    /** Reads the name of a key. */
    static String key(Yaml value) {
        if (!value.text().matches("[\\w.-]+")) {
            throw value.problem("this is not a key of a Secret", "Use letters, digits, dashes, underscores and dots.");
        }
        return value.text();
    }

    SecretKeyRef renamed(UnaryOperator<String> names) {
        return new SecretKeyRef(names.apply(secret), key, place);
    }
}
