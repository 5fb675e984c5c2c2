package aeterna.chaos.draft;

import aeterna.chaos.manifest.ContainerProbe;
import aeterna.chaos.manifest.Containers;
import aeterna.chaos.manifest.KubeObjects;
import aeterna.chaos.manifest.NamespaceIndex;
import aeterna.chaos.manifest.PodTemplates;
import aeterna.chaos.manifest.ProductionObjects;
import aeterna.chaos.manifest.RemovedVersions;
import aeterna.chaos.manifest.RouteRule;
import aeterna.chaos.model.Words;
import aeterna.chaos.stackfile.TestChanges;
import aeterna.chaos.yaml.Yaml;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds the deployed objects that refer to something that a draft omits or replaces, or that cannot start on a testbed as they are. */
final class DraftReferences {
    private static final Pattern DEVELOPMENT = Pattern.compile("\\s-dev\\b|_DEV_ROOT_TOKEN_ID=");

    private final List<Yaml> kept;
    private final NamespaceIndex<Yaml> omitted;
    private final Set<String> testSecrets;
    private final String namespace;

    DraftReferences(List<Yaml> objects, DraftOmissions omissions, String namespace) {
        this.namespace = namespace;
        kept = TestChanges.without(omissions.omitted(), objects);
        // A test Secret takes the place of an omitted one.
        omitted = NamespaceIndex.of(
                objects.stream()
                        .filter(object -> TestChanges.isAmong(object, omissions.omitted())
                                && ProductionObjects.secretOf(object).isEmpty()),
                KubeObjects::name);
        testSecrets = omissions.secrets().keySet();
    }

    /**
     * One sentence or two for each problem.
     *
     * @param created the namespaces that the entries of {@code deploy} create
     */
    List<String> sentences(Set<String> created) {
        var namespaces = new HashSet<>(created);
        namespaces.addAll(List.of("", namespace, "default", "kube-system", "kube-public"));
        kept.stream()
                .filter(object -> object.is("Namespace", "kind"))
                .map(KubeObjects::name)
                .forEach(namespaces::add);
        var sentences = new ArrayList<String>();
        for (var object : kept) {
            var title = KubeObjects.title(object);
            omittedTargets(object)
                    .forEach(target ->
                            sentences.add(title + " refers to " + KubeObjects.title(target) + ", which is omitted."));
            RemovedVersions.of(object)
                    .ifPresent(removal -> sentences.add(title + " cannot be deployed: " + removal + "."));
            if (startsSealed(object)) {
                sentences.add("the pods of " + title + " are not Ready until they are initialized and unsealed."
                        + " See 'Pods that are not Ready' in docs/guides/deploying.md.");
            }
            productionNeeds(object)
                    .forEach(need -> sentences.add(title + " needs " + need + ", which a testbed lacks."));
            if (!KubeObjects.isClusterScoped(object) && namespaces.add(KubeObjects.namespace(object))) {
                sentences.add(title + " is in the namespace " + KubeObjects.namespace(object)
                        + ", which the manifests lack. Add that Namespace.");
            }
        }
        var readers = kept.stream()
                .filter(this::readsTestSecret)
                .map(KubeObjects::title)
                .toList();
        if (!readers.isEmpty()) {
            sentences.add("test Secrets are read by " + Words.first(DraftGaps.MOST_NAMES, readers)
                    + ". A pod that needs a real login or a certain format does not become Ready.");
        }
        return sentences;
    }

    private Stream<Yaml> omittedTargets(Yaml object) {
        var routed = RouteRule.services(object)
                .flatMap(name -> omitted.get(name, object))
                .filter(target -> target.is("Service", "kind"));
        var named = object.at("spec").stream().flatMap(KubeObjects::fields).flatMap(field -> {
            var value = field.getValue();
            return value.textAt().or(() -> value.textAt("name")).stream()
                    .flatMap(name -> omitted.get(name, value.textAt("namespace").orElse(KubeObjects.namespace(object))))
                    .filter(target -> namesKind(field.getKey(), value, KubeObjects.kind(target)));
        });
        return Stream.concat(routed, named).distinct();
    }

    /** A reference states its kind, or its key does, as in {@code issuerRef} and {@code secretProviderClass}. */
    private static boolean namesKind(String key, Yaml reference, String kind) {
        var implied = key.equals("barmanObjectName") ? "ObjectStore" : key.replaceFirst("(Ref|Name)$", "");
        return reference.textAt("kind").orElse(implied).equalsIgnoreCase(kind);
    }

    /** Vault and OpenBao, unless they run in development mode or their probe accepts that state. */
    private static boolean startsSealed(Yaml object) {
        return PodTemplates.containers(object).stream()
                .filter(container -> Containers.imageName(container).matches("vault(-enterprise)?|openbao"))
                .filter(container ->
                        !DEVELOPMENT.matcher(Containers.settings(container)).find())
                .flatMap(container -> ContainerProbe.of(container, "readinessProbe").stream())
                .anyMatch(probe -> probe.command().matches("(?s).*(vault|bao) status[^|]*")
                        || probe.path().matches("/v1/sys/health(?!.*uninitcode=2).*"));
    }

    private static Stream<String> productionNeeds(Yaml object) {
        var logins = PodTemplates.spec(object).stream()
                .flatMap(PodTemplates::allContainers)
                .filter(ProductionObjects::isConnector)
                .map(container -> "an account for " + Containers.imageName(container));
        var servers = KubeObjects.specValues(object, "nfs")
                .flatMap(volume -> volume.textAt("server").stream())
                .map(server -> "the NFS server " + server);
        var sources = KubeObjects.specValues(object, "dataSource(Ref)?")
                .filter(source -> source.has("kind"))
                .map(source -> "a driver that fills a volume from " + KubeObjects.referenced(source));
        return Stream.of(logins, servers, sources).flatMap(needs -> needs).distinct();
    }

    private boolean readsTestSecret(Yaml object) {
        return DraftOmissions.secretsReadBy(object)
                .anyMatch(name -> testSecrets.contains(DraftOmissions.secretKey(name, object, namespace)));
    }
}
