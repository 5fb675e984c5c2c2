package aeterna.chaos.observe;

import aeterna.chaos.cluster.Testbed;
import aeterna.chaos.cluster.state.Subscription;
import aeterna.chaos.format.SecretMask;
import aeterna.chaos.model.Mark;
import aeterna.chaos.yaml.Yaml;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Set;

/** Keeps a mask up to date with the cluster's Secrets, including those that charts and operators generate. */
public final class StackSecrets implements AutoCloseable {
    private final SecretMask mask = new SecretMask();
    private Subscription watch = () -> {};

    public SecretMask mask() {
        return mask;
    }

    /**
     * Starts to read a cluster's Secrets, instead of those of an earlier one.
     *
     * @param permitted the Secrets of the namespace that the harness may read in an existing cluster
     */
    public void follow(Testbed testbed, String namespace, Set<String> permitted) {
        close();
        mask.allow(testbed.name());
        mask.allow(namespace);
        mask.allow(Mark.NAMESPACE);
        permitted.forEach(name ->
                testbed.cluster().manifest("v1", "Secret", namespace, name).ifPresent(this::add));
        watch = testbed.cluster().watchSecrets(this::add);
    }

    private void add(Yaml secret) {
        secret.textAt("metadata", "name").ifPresent(mask::allow);
        secret.textsAt("data")
                .forEach((key, value) ->
                        mask.add(key, new String(Base64.getMimeDecoder().decode(value), StandardCharsets.UTF_8)));
    }

    @Override
    public void close() {
        watch.close();
    }
}
