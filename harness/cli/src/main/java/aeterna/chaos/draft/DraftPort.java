package aeterna.chaos.draft;

import aeterna.chaos.client.ClientDraft;
import aeterna.chaos.client.ClientDraft.PortMatch;
import aeterna.chaos.client.ClientProtocol;
import aeterna.chaos.client.ServicePort;
import aeterna.chaos.manifest.Backends;
import aeterna.chaos.manifest.Containers;
import aeterna.chaos.manifest.DataStore;
import aeterna.chaos.yaml.Yaml;
import aeterna.chaos.yaml.YamlText;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** A port of a Service, and the protocol that its names, numbers and probes suggest. */
record DraftPort(DraftService service, Yaml port) implements ServicePort {
    static final String METRICS = "it serves metrics";

    private static final Pattern TLS_PORT = Pattern.compile("\\btls-port[\\s=]+(\\d+)");
    private static final Pattern REFERENCE = Pattern.compile("\\$[({]?(\\w+)[)}]?");

    /** Paths that need no login, by image and port, for servers whose root path does not return 2xx. */
    private static final Map<String, String> OPEN_PATHS = Map.of(
            "minio:9000",
            "/minio/health/ready",
            "grafana:3000",
            "/api/health",
            "prometheus:9090",
            "/-/ready",
            "influxdb:8086",
            "/ping",
            "etcd:2379",
            "/health",
            "keycloak:8080",
            "/realms/master",
            "vault:8200",
            "/v1/sys/health?standbyok=true");

    @Override
    public String address() {
        return service.name() + ":" + number();
    }

    private String number() {
        return port.textAt("port").orElse("");
    }

    /** The number and the name of the container port that it forwards to. */
    Set<String> target() {
        return Backends.portAliases(Backends.target(port), service.containers());
    }

    @Override
    public Optional<Yaml> probe(String type) {
        return declaredProbe(type)
                .or(() -> openPath()
                        .filter(path -> type.equals("httpGet"))
                        .map(path -> Yaml.parse("probe", "path: " + YamlText.of(path))));
    }

    private Optional<String> openPath() {
        return service.containers().stream()
                .map(container -> DataStore.of(container)
                        .map(store -> store.name().toLowerCase(Locale.ROOT))
                        .orElseGet(() -> Containers.imageName(container)))
                .flatMap(server -> target().stream().map(number -> OPEN_PATHS.get(server + ":" + number)))
                .filter(Objects::nonNull)
                .findFirst()
                .map(path -> variable("KC_HTTP_RELATIVE_PATH")
                                .flatMap(Variable::text)
                                .orElse("")
                                .replaceFirst("/$", "")
                        + path);
    }

    private Optional<Yaml> declaredProbe(String type) {
        var target = target();
        return Stream.of("readinessProbe", "livenessProbe", "startupProbe")
                .flatMap(
                        probe -> service.containers().stream().flatMap(container -> container.at(probe, type).stream()))
                .filter(probe -> probe.textAt("port").filter(target::contains).isPresent())
                .findFirst();
    }

    @Override
    public Optional<MatchResult> readinessCommand(Pattern pattern) {
        var target = target();
        return service.containers().stream()
                .flatMap(container -> container.at("readinessProbe", "exec").stream())
                .flatMap(command -> pattern.matcher(command.scalarText()).results())
                .filter(found -> target.contains(found.group(1)))
                .findFirst();
    }

    @Override
    public List<String> words() {
        return Stream.concat(
                        Stream.of("name", "appProtocol", "port").flatMap(key -> port.textAt(key).stream()),
                        target().stream())
                .flatMap(name -> Arrays.stream(name.toLowerCase(Locale.ROOT).split("[^a-z0-9]+")))
                .toList();
    }

    /** The kubelet's probes are the best evidence. */
    @Override
    public boolean tls() {
        return declaredProbe("httpGet")
                .map(probe -> probe.textAt("scheme").orElse("HTTP").equalsIgnoreCase("HTTPS"))
                .orElseGet(() -> isSearchWithTls()
                        || isTlsPort()
                        || named("m?tls|ssl|wss|websecure|[689]?443")
                        || service.manifests().protocols().stream()
                                .flatMap(protocol -> protocol.schemes().stream())
                                .anyMatch(scheme -> scheme.tls() && words().contains(scheme.name())));
    }

    /** Redis and Valkey keep their port's name and number, and name it in another setting. */
    private boolean isTlsPort() {
        return variable(".*_TLS_PORT(_NUMBER)?")
                .flatMap(Variable::text)
                .or(() -> configured(TLS_PORT).map(found -> found.group(1)))
                .filter(target()::contains)
                .isPresent();
    }

    /** Elasticsearch and OpenSearch keep the port's name when they use TLS. OpenSearch's image uses it unless that is turned off. */
    private boolean isSearchWithTls() {
        if (!target().contains(String.valueOf(DataStore.ELASTICSEARCH.port()))) {
            return false;
        }
        var openSearch = service.containers().stream()
                .anyMatch(container -> Containers.imageName(container).equals("opensearch"));
        return isOn("xpack.security.http.ssl.enabled")
                || (openSearch && !isOn("DISABLE_SECURITY_PLUGIN") && !isOn("plugins.security.disabled"));
    }

    private boolean isOn(String setting) {
        return variable(Pattern.quote(setting))
                        .flatMap(Variable::text)
                        .filter(Containers::isOn)
                        .isPresent()
                || configured(Pattern.compile(Pattern.quote(setting) + "\\W{1,4}true"))
                        .isPresent();
    }

    @Override
    public ClientDraft withTls(ClientDraft draft) {
        return DraftTls.addTo(draft, service);
    }

    @Override
    public boolean mayReachReplica() {
        return service.mayReachReplica();
    }

    @Override
    public Optional<Variable> variable(String... patterns) {
        return service.environment().variable(patterns);
    }

    @Override
    public Optional<MatchResult> configured(Pattern pattern) {
        return service.environment().configured(pattern).findFirst();
    }

    @Override
    public Optional<Variable> valueOf(String word) {
        var reference = REFERENCE.matcher(word);
        return reference.matches()
                ? variable(Pattern.quote(reference.group(1)))
                : Optional.of(service.environment().literal(word));
    }

    @Override
    public boolean serviceHasPort(int number) {
        return service.ports().stream().anyMatch(other -> other.number().equals(String.valueOf(number)));
    }

    @Override
    public boolean containersMention(String text) {
        return service.containers().stream()
                .anyMatch(container -> container.scalarText().contains(text));
    }

    /** Whether it is for probes and operators. It may answer while the port for users does not. */
    boolean isForManagement() {
        return named("management|mgmt|admin|actuator|health(z|check)?|probes?|status|readiness|liveness|internal|ops")
                || variable("(.*_)?MANAGEMENT_(SERVER_)?PORT")
                        .flatMap(Variable::text)
                        .filter(target()::contains)
                        .isPresent();
    }

    /** Why the port is not for clients of any protocol. */
    Optional<String> exclusion() {
        var transport = port.textAt("protocol").orElse("TCP");
        if (!transport.equals("TCP")) {
            return Optional.of("clients do not support " + transport);
        }
        if (service.lacksTargetOf(port)) {
            return Optional.of("its pods have no port named " + Backends.target(port));
        }
        if (named("gossip|memberlist")) {
            return Optional.of("it is for the pods' own traffic");
        }
        // An application may serve its metrics on its main port, and name the container's port after them.
        if ((named(".*metrics?|exporter|telemetry|prom|monitoring|servicemonitor|pprof") && !port.is("http", "name"))
                || service.name().matches(".*-(metrics|exporter)(-service|-svc)?")) {
            return Optional.of(METRICS);
        }
        return named("webhooks?|admission") || service.servesApiServer()
                ? Optional.of("it serves a webhook or the API server")
                : Optional.empty();
    }

    /** A data store's only port has that store's protocol, whatever its name and number. */
    ClientDraft client() {
        var protocols = service.manifests().protocols();
        var draft = best(this, protocols);
        if (draft.match() != PortMatch.UNKNOWN) {
            return draft;
        }
        return service.containers().stream()
                .filter(container -> container.listAt("ports").size() == 1
                        && Backends.isOneOf(container.listAt("ports").get(0), target()))
                .flatMap(container -> DataStore.of(container).stream())
                .findFirst()
                .map(store -> port.patched(Yaml.parse("port", "appProtocol: " + store.port())))
                .map(known -> best(new DraftPort(service, known), protocols))
                .orElse(draft);
    }

    /** The draft of the protocol that recognises the port best. One protocol accepts every port. */
    static ClientDraft best(ServicePort port, List<ClientProtocol> protocols) {
        return protocols.stream()
                .flatMap(protocol -> protocol.draft(port).stream())
                .min(Comparator.comparing(ClientDraft::match))
                .orElseThrow();
    }
}
