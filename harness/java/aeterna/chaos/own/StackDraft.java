package aeterna.chaos.own;

import aeterna.chaos.yaml.Yaml;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A stack's file, written from its manifests: what they say, and as comments what had to be guessed.
 *
 * @param name the stack's
 * @param deploy where the manifests are, as the file has it; empty for what is deployed already
 */
public record StackDraft(String name, Optional<String> deploy, OwnManifests manifests) {
    private static final List<String> LEAD = List.of("primary", "leader", "master");
    private static final String GUESSED = "  # guessed: ";

    /** The whole file. */
    public String text() {
        var lines = new ArrayList<String>();
        lines.add("# Run it with: ./chaos run --stack FILE");
        lines.add("stack: " + name);
        lines.add(deploy.map(from -> "deploy: " + from)
                .orElse("# No deploy: it is there already, in the namespace of that name."));
        lines.add("clients:");
        var services =
                manifests.objects().stream().filter(StackDraft::leadsToPods).toList();
        services.stream().limit(StackFile.MOST_CLIENTS).forEach(service -> lines.addAll(client(service)));
        services.stream()
                .skip(StackFile.MOST_CLIENTS)
                .forEach(service -> lines.add(
                        "  # " + named(service) + ": left out, a testbed has " + StackFile.MOST_CLIENTS + " ways in"));
        if (services.isEmpty()) {
            lines.add("  # No Service leads to pods. Name one: web: {http: \"SERVICE:PORT/\"}");
        }
        var leaders =
                services.stream().flatMap(service -> leader(service).stream()).toList();
        if (!leaders.isEmpty()) {
            lines.add("leaders:");
            lines.addAll(leaders);
        }
        lines.addAll(List.of(
                "promises:",
                "  recoveryTime: 30s" + GUESSED + "the longest acceptable outage (RTO)",
                "  redundancyTime: 3m" + GUESSED + "the time until all replicas are Ready again"));
        var databases = services.stream()
                .filter(service -> protocol(service).equals("postgres"))
                .map(StackDraft::named)
                .toList();
        lines.add(
                databases.isEmpty()
                        ? "  # noDataLoss: [CLIENT]   for clients that say how they write, and read it back"
                        : "  noDataLoss: [" + String.join(", ", databases) + "]");
        lines.add("# expected: {power-off-zone: \"BROKEN: why\"}   what is known to break, so that it fails no run");
        return String.join("\n", lines) + "\n";
    }

    private List<String> client(Yaml service) {
        var address = named(service) + ":" + port(service).textAt("port").orElse("80");
        return switch (protocol(service)) {
            case "postgres" -> {
                var login = login(service, "username", "password");
                yield List.of(
                        "  " + named(service) + ":",
                        "    postgres: \"" + address + "/" + database(service).orElse(name) + "\""
                                + (database(service).isPresent() ? "" : GUESSED + "the database's name"),
                        "    secret: " + login.orElse("LOGIN")
                                + (login.isPresent() ? "" : GUESSED + "a Secret with username and password"));
            }
            case "http" -> {
                var path = readyPath(service);
                yield List.of("  " + named(service) + ": {http: \"" + address + path.orElse("/") + "\"}"
                        + (path.isPresent() ? "" : GUESSED + "what answers at any time"));
            }
            case "redis" ->
                List.of("  " + named(service) + ": {redis: \"" + address + "\""
                        + login(service, "password")
                                .map(secret -> ", secret: " + secret)
                                .orElse("") + "}");
            default ->
                List.of("  " + named(service) + ": {" + protocol(service) + ": \"" + address + "\"}" + GUESSED
                        + "the server speaks first; if not, add send: with a request that it answers");
        };
    }

    private static boolean leadsToPods(Yaml object) {
        return object.textAt("kind").filter("Service"::equals).isPresent()
                && !object.textsAt("spec", "selector").isEmpty()
                && !object.listAt("spec", "ports").isEmpty()
                && !named(object).startsWith(TakenPorts.service(""));
    }

    private static String named(Yaml object) {
        return object.textAt("metadata", "name").orElse("");
    }

    private static Yaml port(Yaml service) {
        return service.listAt("spec", "ports").get(0);
    }

    private static String protocol(Yaml service) {
        var port = port(service);
        var words = Stream.of("name", "targetPort", "appProtocol", "port")
                .flatMap(key -> port.textAt(key).stream())
                .map(word -> word.toLowerCase(Locale.ROOT))
                .toList();
        if (words.contains("5432") || words.stream().anyMatch(word -> word.startsWith("postgres"))) {
            return "postgres";
        }
        if (words.contains("6379") || words.contains("redis")) {
            return "redis";
        }
        return words.stream().anyMatch(word -> word.matches("http|web|api|80|8080|8000|3000|5000|8888"))
                ? "http"
                : "tcp";
    }

    /** The pods behind a Service, as a controller describes them. */
    private Optional<Yaml> pods(Yaml service) {
        var selector = service.textsAt("spec", "selector");
        return manifests.objects().stream()
                .flatMap(object -> object.at("spec", "template").stream())
                .filter(template ->
                        template.textsAt("metadata", "labels").entrySet().containsAll(selector.entrySet()))
                .findFirst();
    }

    private Stream<Yaml> containers(Yaml service) {
        return pods(service).stream().flatMap(template -> template.listAt("spec", "containers").stream());
    }

    private Optional<String> readyPath(Yaml service) {
        return containers(service)
                .flatMap(container -> container.textAt("readinessProbe", "httpGet", "path").stream())
                .findFirst();
    }

    private Optional<String> database(Yaml service) {
        return containers(service)
                .flatMap(container -> container.listAt("env").stream())
                .filter(variable ->
                        variable.textAt("name").filter("POSTGRES_DB"::equals).isPresent())
                .flatMap(variable -> variable.textAt("value").stream())
                .findFirst();
    }

    /** A Secret that the pods themselves use and that has what a login takes. */
    private Optional<String> login(Yaml service, String... keys) {
        var used = containers(service).map(Yaml::words).toList();
        return manifests.ofKind("Secret").stream()
                .filter(secret -> Stream.of("data", "stringData")
                        .anyMatch(part -> secret.textsAt(part).keySet().containsAll(List.of(keys))))
                .map(StackDraft::named)
                .filter(secret -> used.stream().anyMatch(words -> words.lines().anyMatch(secret::equals)))
                .findFirst();
    }

    private static Optional<String> leader(Yaml service) {
        return service.textsAt("spec", "selector").entrySet().stream()
                .filter(label -> LEAD.contains(label.getValue().toLowerCase(Locale.ROOT)))
                .findFirst()
                .map(Map.Entry::toString)
                .map(label -> "  " + named(service) + ": {label: \"" + label + "\"}");
    }
}
