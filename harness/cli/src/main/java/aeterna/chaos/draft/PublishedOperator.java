package aeterna.chaos.draft;

import aeterna.chaos.yaml.YamlText;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The manifests that a draft deploys first if the application uses their custom resources. For routes these are only the CRDs, because a
 * controller needs production's addresses and certificates, and the clients go to the application's Service.
 */
enum PublishedOperator {
    GATEWAY_API(
            "\\w+\\.gateway\\.networking\\.k8s\\.io",
            "https://github.com/kubernetes-sigs/gateway-api/releases/download/v1.4.0/experimental-install.yaml",
            "the Gateway API's CRDs, without a controller"),
    ENVOY_GATEWAY(
            "\\w+\\.gateway\\.envoyproxy\\.io",
            "https://github.com/envoyproxy/gateway/releases/download/v1.7.2/envoy-gateway-crds.yaml",
            "Envoy Gateway's CRDs, without its controller"),
    TRAEFIK(
            "\\w+\\.traefik\\.io",
            "https://raw.githubusercontent.com/traefik/traefik/v3.5/docs/content/reference/"
                    + "dynamic-configuration/kubernetes-crd-definition-v1.yml",
            "Traefik's CRDs, without its controller"),
    ISTIO(
            "[\\w.]+\\.istio\\.io",
            "https://raw.githubusercontent.com/istio/istio/release-1.24/manifests/charts/base/files/crd-all.gen.yaml",
            "Istio's CRDs, without the mesh"),
    CERT_MANAGER(
            "\\w+\\.cert-manager\\.io",
            "https://github.com/cert-manager/cert-manager/releases/download/v1.19.1/cert-manager.yaml",
            "cert-manager"),
    CLOUDNATIVE_PG(
            "\\w+\\.postgresql\\.cnpg\\.io",
            "https://raw.githubusercontent.com/cloudnative-pg/cloudnative-pg/v1.30.2/releases/cnpg-1.30.2.yaml",
            "CloudNativePG"),
    DRAGONFLY(
            "Dragonfly\\.dragonflydb\\.io",
            "https://raw.githubusercontent.com/dragonflydb/dragonfly-operator/v1.6.1/manifests/dragonfly-operator.yaml",
            "Dragonfly's operator"),
    RABBITMQ(
            "RabbitmqCluster\\.rabbitmq\\.com",
            "https://github.com/rabbitmq/cluster-operator/releases/download/v2.18.0/cluster-operator.yml",
            "RabbitMQ's cluster operator"),
    KEDA("\\w+\\.keda\\.sh", "https://github.com/kedacore/keda/releases/download/v2.18.3/keda-2.18.3.yaml", "KEDA"),
    ARGO_ROLLOUTS(
            "(Rollout|Experiment|(Cluster)?AnalysisTemplate)\\.argoproj\\.io",
            "https://github.com/argoproj/argo-rollouts/releases/download/v1.8.3/install.yaml",
            "Argo Rollouts",
            "argo-rollouts");

    private final Pattern types;
    private final String url;
    private final String content;
    private final String namespace;

    PublishedOperator(String types, String url, String content) {
        this(types, url, content, "");
    }

    /** @param namespace for manifests that name none */
    PublishedOperator(String types, String url, String content, String namespace) {
        this.types = Pattern.compile(types);
        this.url = url;
        this.content = content;
        this.namespace = namespace;
    }

    /** @param type as {@code Kind.group} */
    static Optional<PublishedOperator> defining(String type) {
        return Stream.of(values())
                .filter(one -> one.types.matcher(type).matches())
                .findFirst();
    }

    /** Its entry under {@code deploy}. */
    String entry() {
        return "{manifests: " + YamlText.of(url) + (namespace.isEmpty() ? "" : ", namespace: " + namespace)
                + "}  # guessed: " + content;
    }
}
