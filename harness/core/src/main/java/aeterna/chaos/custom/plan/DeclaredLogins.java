package aeterna.chaos.custom.plan;

import aeterna.chaos.custom.connect.ClientSecrets;
import aeterna.chaos.custom.deploy.CustomManifests;
import aeterna.chaos.manifest.KubeObjects;
import aeterna.chaos.stackfile.StackFile;
import aeterna.chaos.yaml.ValidationErrors;
import java.util.HashMap;
import java.util.Map;

/** Checks the logins of a stack file's clients against the Secrets in its manifests, without a cluster. */
public final class DeclaredLogins {
    private DeclaredLogins() {}

    /**
     * Checks nothing if an operator, a pod or a command may add keys to a Secret.
     *
     * @throws Problem with every key that a client's Secret lacks
     */
    public static void require(StackFile file, CustomManifests manifests) {
        if (manifests.mayCreateOthers() || manifests.grantRoles()) {
            return;
        }
        var declared = new HashMap<String, Map<String, String>>();
        for (var secret : manifests.in(file.namespace()).ofKind("Secret")) {
            var keys = new HashMap<>(secret.textsAt("data"));
            keys.putAll(secret.textsAt("stringData"));
            declared.put(KubeObjects.name(secret), keys);
        }
        var errors = new ValidationErrors();
        file.clients().stream()
                .map(manifests::fitted)
                .filter(client -> client.secret()
                        .map(declared::get)
                        .filter(keys -> !keys.isEmpty())
                        .isPresent())
                .map(client -> new ClientSecrets((namespace, name) -> declared.get(name), file.namespace(), client))
                .forEach(secrets -> errors.attempt(secrets::requireLogin));
        errors.throwIfAny(file.location(), "does not match its manifests", "Fix the stack file or the manifests.");
    }
}
