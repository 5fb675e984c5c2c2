package aeterna.chaos.manifest;

import aeterna.chaos.yaml.Yaml;
import java.util.Optional;
import java.util.regex.Pattern;

/** Recognises the objects that only a production cluster can serve, and that neither run nor route requests. */
public final class ProductionObjects {
    /** A value for a test Secret. It has the 32 characters that many keys need, and is also a valid user name. */
    public static final String TEST_VALUE = "chaostest0123456789abcdefghijklm";

    private static final Pattern TYPES = Pattern.compile(
            "(ServiceMonitor|PodMonitor|PrometheusRule|Probe|ScrapeConfig|AlertmanagerConfig)\\.monitoring\\.coreos\\.com"
                    + "|VM(\\w*Scrape|Rule|Probe)\\.operator\\.victoriametrics\\.com|\\w+\\.monitoring\\.googleapis\\.com"
                    + "|Grafana\\w+\\.(grafana\\.)?integreatly\\.org|DNSEndpoint\\.externaldns\\.k8s\\.io"
                    + "|VolumeSnapshot\\w*\\.snapshot\\.storage\\.k8s\\.io"
                    + "|VerticalPodAutoscaler\\.autoscaling\\.k8s\\.io|[\\w.]+\\.external-secrets\\.io");

    private static final Pattern CONNECTORS =
            Pattern.compile("cloudflared|tailscale|ngrok|newt|frpc|gluetun|external-dns|ddclient|(.*-)?ddns(-.*)?");

    private ProductionObjects() {}

    public static boolean includes(Yaml object) {
        return TYPES.matcher(KubeObjects.type(object)).matches()
                || secretOf(object).isPresent();
    }

    /** The name of the Secret that the object becomes with production's credentials. */
    public static Optional<String> secretOf(Yaml object) {
        return switch (KubeObjects.type(object)) {
            case "ExternalSecret.external-secrets.io" ->
                object.textAt("spec", "target", "name").or(() -> object.textAt("metadata", "name"));
            case "SealedSecret.bitnami.com", "OnePasswordItem.onepassword.com" -> object.textAt("metadata", "name");
            case "Secret." -> object.textAt("metadata", "name").filter(name -> object.has("sops"));
            default -> Optional.empty();
        };
    }

    /** Whether a container runs a tunnel, a VPN or a DNS updater, which logs in to an account outside the cluster. */
    public static boolean isConnector(Yaml container) {
        return CONNECTORS.matcher(Containers.imageName(container)).matches();
    }
}
