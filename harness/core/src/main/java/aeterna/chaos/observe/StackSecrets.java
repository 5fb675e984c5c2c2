package aeterna.chaos.observe;

import aeterna.chaos.cluster.Testbed;
import aeterna.chaos.cluster.state.Subscription;
import aeterna.chaos.format.SecretMask;
import aeterna.chaos.manifest.KubeObjects;
import aeterna.chaos.manifest.ManifestValues;
import aeterna.chaos.model.Mark;
import aeterna.chaos.yaml.Yaml;
import java.util.Collection;
import java.util.List;
import java.util.Set;

/** Keeps a mask up to date with the credentials in the manifests and in the cluster, including those that charts and operators generate. */
public final class StackSecrets implements AutoCloseable {
    private final SecretMask mask = new SecretMask();
    private Subscription watch = () -> {};

    public SecretMask mask() {
        return mask;
    }

    /**
     * Starts to read a cluster's configuration, instead of those of an earlier one.
     *
     * @param permitted the Secrets of the namespace that the harness may read in an existing cluster
     */
    public void follow(Testbed testbed, String namespace, Set<String> permitted) {
        close();
        mask.allow(testbed.name());
        mask.allow(namespace);
        mask.allow(Mark.NAMESPACE);
        permitted.forEach(name ->
                testbed.cluster().manifest("v1", "Secret", namespace, name).ifPresent(secret -> add(List.of(secret))));
        watch = testbed.cluster().watchConfiguration(object -> {
            // The harness's own records would hide the names of images and clients.
            if (!KubeObjects.id(object).startsWith("ConfigMap/aeterna-chaos-")) {
                add(List.of(object));
            }
        });
    }

    /** Adds the credentials of manifests. An error can quote them even if they never reach the cluster. */
    public void add(Collection<Yaml> objects) {
        ManifestValues.addTo(mask, objects);
    }

    @Override
    public void close() {
        watch.close();
    }
}
