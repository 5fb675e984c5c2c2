package aeterna.chaos.draft;

import aeterna.chaos.custom.deploy.CustomManifests;
import aeterna.chaos.custom.deploy.DataOwners;
import aeterna.chaos.manifest.ConfigReference;
import aeterna.chaos.manifest.Containers;
import aeterna.chaos.manifest.KubeObjects;
import aeterna.chaos.manifest.OperatorKind;
import aeterna.chaos.manifest.OperatorKind.KindTrait;
import aeterna.chaos.manifest.PodTemplates;
import aeterna.chaos.manifest.ProductionObjects;
import aeterna.chaos.manifest.RouteRule;
import aeterna.chaos.yaml.Yaml;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Finds the hosts that workloads connect to, and that no Service of the manifests provides. It reports no other part of a value. */
record DraftHosts(CustomManifests manifests, Map<String, ManifestIndex> namespaces, String namespace) {
    private static final Pattern ADDRESS_KEY =
            Pattern.compile("(?i).*(host(name)?|addr(ess)?(es)?|server|broker|endpoint|ur[li]|dsn|upstream)s?");

    /** Settings with the application's own address, and those of MySQL that only end like an address. */
    private static final Pattern OWN_KEY = Pattern.compile(
            "(?i)listen|bind|advertis|public|allowed|trusted|redirect|callback|"
                    + "v(irtual_?)?host|(root|site|external).?url|^(base_url|hostname)$|(character.set|collation).server");

    private static final Pattern STORE_URL = Pattern.compile(
            "\\b(postgres(ql)?|mysql|mariadb|sqlserver|mongodb|rediss?|amqps?|nats|smtps?|ldaps?)(\\+\\w+)?://.+");
    /** Values that are addresses under any name. Other dotted words may be files, Java packages or versions. */
    private static final Pattern ADDRESS = Pattern.compile("((https?|wss?|grpcs?|tcp|tls|s?ftps?)://.+"
            + "|(([a-z][a-z0-9-]*+\\.)++[a-z]++|\\d++(\\.\\d++){3}):\\d{2,5}([,/].*)?"
            + "|([a-z][a-z0-9-]*+\\.)++(com|net|org|io|cloud|internal))[\"',;\\s]*+");

    /** Settings that name hosts that nothing connects to. */
    private static final Pattern NO_DESTINATION = Pattern.compile("(?i)no_?proxy|xmlns|schema|cors|origin");

    private static final Pattern SETTING = Pattern.compile("[\\s\"-]*+([\\w.-]++)\"?\\s*[:=]\\s*[\"']?(.+)");
    private static final Pattern TURNED_OFF =
            Pattern.compile("(?i)[\\s\"-]*+([\\w.-]+[_.-])enabled?\"?\\s*[:=]\\s*[\"']?(false|no|off|0)[\"']?\\s*");
    private static final Pattern HOST = Pattern.compile("([a-z][a-z0-9.-]*|\\d+(?:\\.\\d+){3})(:\\d+)?");
    private static final Pattern NOT_REMOTE = Pattern.compile(
            "localhost|127\\..*|0\\.0\\.0\\.0|kubernetes(\\.default.*)?|true|false|yes|no|on|off|none|null|auto");

    /** One sentence for each host. */
    List<String> outside() {
        var users = new LinkedHashMap<String, Yaml>();
        var own = manifests.objects().stream()
                .flatMap(route -> RouteRule.of(route).stream())
                .flatMap(rule -> rule.host().stream())
                .collect(Collectors.toSet());
        for (var object : manifests.objects()) {
            var alias = object.textAt("spec", "externalName").filter(name -> object.is("ExternalName", "spec", "type"));
            Stream.concat(alias.stream(), settings(object).flatMap(DraftHosts::hosts))
                    .filter(host -> !own.contains(host) && !provided(host))
                    .forEach(host -> users.putIfAbsent(host, object));
        }
        return users.entrySet().stream()
                .map(use -> KubeObjects.title(use.getValue())
                        + (use.getKey().equals(ProductionObjects.TEST_VALUE)
                                ? " reads a host from a test Secret. Deploy that server, and set its name under 'secrets'."
                                : " refers to the host " + use.getKey() + ", which the manifests lack. "
                                        + remedy(use.getKey())))
                .toList();
    }

    /** A name without a dot can only be that of a Service. */
    private static String remedy(String host) {
        return host.matches("[^.]*|.*\\.svc(\\..*)?")
                ? "Add its Service to the manifests."
                : "The testbed rejects connections to it. Deploy a stand-in, or list it under 'egress' if tests may reach it.";
    }

    /** The names of the Services that a workload's settings point to. */
    Stream<String> calledBy(Yaml workload) {
        return settings(workload)
                .flatMap(DraftHosts::hosts)
                .flatMap(host -> Stream.of(host.split("\\.", -1)).limit(2))
                .filter(name ->
                        namespaces.get(namespace).object("Service", name).isPresent());
    }

    /** A workload's variables, arguments and mounted files, line by line. */
    private Stream<String> settings(Yaml object) {
        var index = namespaces.get(object.textAt("metadata", "namespace").orElse(namespace));
        return index.workload(object).stream().flatMap(workload -> {
            var pod = workload.pod();
            var variables = new DraftEnvironment(index, List.of(workload))
                    .variables().entrySet().stream()
                            .flatMap(variable ->
                                    variable.getValue().text().stream().map(text -> variable.getKey() + "=" + text));
            // These include the values with $(REFERENCES), whose host is often literal.
            var literals = PodTemplates.allContainers(pod).map(Containers::settings);
            var files = ConfigReference.in(pod)
                    .filter(reference -> !reference.field().endsWith("Ref"))
                    .flatMap(reference ->
                            index.data(reference.kind(), reference.name().text()).entrySet().stream())
                    // JSON files are mostly dashboards, which are full of links.
                    .filter(file -> !file.getKey().endsWith(".json")
                            || STORE_URL.matcher(file.getValue()).find())
                    .map(Map.Entry::getValue);
            return inUse(Stream.of(variables, literals, files)
                    .flatMap(texts -> texts)
                    .flatMap(String::lines)
                    .filter(line -> !line.strip().startsWith("#"))
                    .toList());
        });
    }

    /** Without the settings of a feature that is turned off, such as {@code MYSQL_HOST} beside {@code MYSQL_ENABLED=false}. */
    private static Stream<String> inUse(List<String> lines) {
        var off = lines.stream()
                .map(TURNED_OFF::matcher)
                .filter(Matcher::matches)
                .map(feature -> feature.group(1))
                .collect(Collectors.toSet());
        return lines.stream().filter(line -> {
            var setting = SETTING.matcher(line);
            var key = setting.matches() ? setting.group(1) : "";
            return IntStream.range(1, key.length()).noneMatch(end -> off.contains(key.substring(0, end)));
        });
    }

    private static Stream<String> hosts(String line) {
        var setting = SETTING.matcher(line);
        var key = setting.matches() ? setting.group(1) : "";
        var url = STORE_URL.matcher(line);
        var isUrl = url.find();
        // An argument may be a bare URL, whose scheme looks like a key.
        var value = line.strip().matches("\\w+://.*") || !setting.matches() ? line.strip() : setting.group(2);
        var byForm = ADDRESS.matcher(value).matches()
                && !NO_DESTINATION.matcher(key).find()
                && !DraftEnvironment.PASSWORD.matcher(key).matches();
        if (OWN_KEY.matcher(key).find()
                || !(isUrl || byForm || ADDRESS_KEY.matcher(key).matches())) {
            return Stream.empty();
        }
        // A password may contain any separator, so everything up to the last @ goes first.
        var authority = (isUrl ? url.group() : value)
                .replaceFirst("(?i)[?;&\\s](user|password|pwd)\\w*=.*", "")
                .replaceFirst("^.*@(tcp\\()?", "")
                .replaceAll("(^|,)[\\w:+]+://", "$1")
                .replaceFirst("[/?;)\"'\\s].*", "");
        return Stream.of(authority.split(",", -1))
                .map(HOST::matcher)
                .filter(Matcher::matches)
                .map(host -> host.group(1))
                .filter(host -> !NOT_REMOTE.matcher(host).matches());
    }

    /** The objects whose name is one of the host's first two labels, or the start of one. */
    private Stream<Yaml> namesakes(String host) {
        var labels = List.of(host.split("\\.", -1));
        return Stream.concat(Stream.of(namespace), labels.size() > 1 ? labels.stream() : namespaces.keySet().stream())
                .flatMap(name -> Stream.ofNullable(namespaces.get(name)))
                .flatMap(index -> labels.stream()
                        .limit(2)
                        .flatMap(label -> Stream.iterate(
                                label,
                                name -> !name.isEmpty(),
                                name -> name.substring(0, Math.max(0, name.lastIndexOf('-')))))
                        .flatMap(name -> index.named(name).stream()));
    }

    private boolean provided(String host) {
        return namesakes(host).anyMatch(object -> {
            var name = Pattern.quote(KubeObjects.name(object));
            var domain = "(\\."
                    + Pattern.quote(object.textAt("metadata", "namespace").orElse(namespace)) + "(\\.svc(\\..*)?)?)?";
            return switch (KubeObjects.kind(object)) {
                case "Service" ->
                    (object.has("spec", "selector") || object.has("spec", "externalName"))
                            && host.matches("([^.]+\\.)?" + name + domain);
                // Operators name their Services after the resource.
                default ->
                    (OperatorKind.of(object).has(KindTrait.STORES_DATA) || DataOwners.hasOperatorPods(object))
                            && host.matches("([^.]+\\.)?" + name + "(-[^.]+)?" + domain);
            };
        });
    }
}
