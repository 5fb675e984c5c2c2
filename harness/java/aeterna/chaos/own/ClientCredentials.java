package aeterna.chaos.own;

import java.util.Optional;

/**
 * Where a client finds its credentials in its Secret.
 *
 * @param username a fixed user name; if empty, the name is read from the Secret
 * @param usernameKey the key of the user name; if empty, {@code username}, which a Redis client does not require
 * @param passwordKey the key of the password
 */
public record ClientCredentials(Optional<String> username, Optional<String> usernameKey, String passwordKey) {
    /** The keys of a {@code kubernetes.io/basic-auth} Secret. */
    static final ClientCredentials DEFAULT = new ClientCredentials(Optional.empty(), Optional.empty(), "password");
}
