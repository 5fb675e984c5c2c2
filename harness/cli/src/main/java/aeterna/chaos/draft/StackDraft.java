package aeterna.chaos.draft;

import aeterna.chaos.check.PromiseCatalog;
import aeterna.chaos.check.PromiseDescriptor;
import aeterna.chaos.client.ClientProtocol.Feature;
import aeterna.chaos.client.http.HttpProtocol;
import aeterna.chaos.custom.deploy.CustomManifests;
import aeterna.chaos.custom.deploy.DataOwners;
import aeterna.chaos.custom.deploy.StackWorkloads;
import aeterna.chaos.extension.Key;
import aeterna.chaos.manifest.DataStore;
import aeterna.chaos.manifest.KubeObjects;
import aeterna.chaos.model.Problem;
import aeterna.chaos.process.Programs;
import aeterna.chaos.stackfile.StackFile;
import aeterna.chaos.stackfile.StackFileParser;
import aeterna.chaos.yaml.Yaml;
import aeterna.chaos.yaml.YamlText;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.commons.lang3.StringUtils;

/**
 * A stack file generated from manifests. Comments mark every guess and every omitted Service.
 *
 * @param name the stack's name
 * @param deploy the entries of {@code deploy}, each on a new line, and the keys that belong to it; empty for a running stack
 * @param manifests the objects of the application
 * @param platform the objects of operators and controllers that are deployed before it. Their Services get no clients of their own
 */
public record StackDraft(
        String name, Optional<String> deploy, CustomManifests manifests, List<Yaml> platform, DraftContext context) {
    static final String CHECK = "# Check before running: ";
    private static final String NOT_TESTED = "# Not tested: ";
    static final String GUESSED = "  # guessed: ";

    /** Converts any text to a valid name for a stack, a client or a group with a leader. */
    public static String validName(String text) {
        var name = text.toLowerCase(Locale.ROOT).replaceAll("[^a-z0-9]+", "-").replaceFirst("^-", "");
        name = name.substring(0, Math.min(name.length(), StackFileParser.MAX_NAME))
                .replaceFirst("-$", "");
        return name.isEmpty() ? "stack" : name;
    }

    static String relative(Path path, Path directory) {
        var relative = directory.relativize(path.toAbsolutePath().normalize()).toString();
        return relative.isEmpty() ? "." : relative;
    }

    static String list(List<String> texts) {
        return texts.stream().map(YamlText::of).collect(Collectors.joining(", ", "[", "]"));
    }

    /**
     * The namespace with a Service that most Services and workloads name. Those of {@code kube-system} and of an ingress controller
     * count only if there is nothing else.
     */
    public static Optional<String> namespaceOf(CustomManifests manifests) {
        var namespaces = ManifestIndex.byNamespace(manifests.objects(), "");
        var counts = new LinkedHashMap<String, Long>();
        namespaces.forEach((namespace, index) -> counts.put(
                namespace,
                new DraftOperators(index).clients().size()
                        + index.objects().stream()
                                .filter(object -> KubeObjects.kind(object).matches("Service|Deployment|StatefulSet")
                                        || DataOwners.holdsData(object))
                                .count()));
        counts.values().removeIf(count -> count == 0);
        var addOns = IngressController.in(namespaces.values()).stream()
                .map(controller -> controller.service().manifests())
                .filter(index -> index.ofKind("Ingress").isEmpty()
                        && index.ofKind("HTTPRoute").isEmpty())
                .map(ManifestIndex::namespace)
                .collect(Collectors.toCollection(HashSet::new));
        addOns.add("kube-system");
        if (!addOns.containsAll(counts.keySet())) {
            counts.keySet().removeAll(addOns);
        }
        // Clients need a Service, however many workers another namespace has.
        var served = counts.keySet().stream()
                .filter(namespace -> namespaces.get(namespace).services().stream()
                        .anyMatch(service -> !service.pods().isEmpty()))
                .findAny();
        if (served.isPresent()) {
            counts.keySet()
                    .removeIf(namespace -> namespaces.get(namespace).services().isEmpty()
                            && new DraftOperators(namespaces.get(namespace))
                                    .clients()
                                    .isEmpty());
        }
        // Objects without a namespace are an application of their own if their Services select their pods.
        long unnamed = namespaces.get("").services().stream()
                        .anyMatch(service -> !service.pods().isEmpty())
                ? counts.get("")
                : 0L;
        counts.remove("");
        return counts.entrySet().stream()
                .max(Map.Entry.comparingByValue())
                .filter(most ->
                        most.getValue() > unnamed || needsUnnamed(namespaces.get(most.getKey()), namespaces.get("")))
                .map(Map.Entry::getKey);
    }

    /** Whether one of a namespace's Services selects pods that name no namespace. */
    private static boolean needsUnnamed(ManifestIndex named, ManifestIndex unnamed) {
        return named.services().stream()
                .anyMatch(service -> service.pods().isEmpty()
                        && !unnamed.behind(service.object()).isEmpty());
    }

    /**
     * The text of the file.
     *
     * @throws Problem if no Service is suitable for a client
     */
    public String text() {
        return text(true);
    }

    private String text(boolean withOperators) {
        var namespace = namespaceOf(manifests).orElse(name);
        var everything =
                Stream.concat(platform.stream(), manifests.objects().stream()).toList();
        var namespaces = ManifestIndex.byNamespace(everything, namespace, deploy.isPresent());
        var routes = new DraftRoutes(namespaces, namespace);
        var own = new HashSet<>(manifests.ofKind("Service"));
        var services = namespaces.values().stream()
                .flatMap(index -> index.services().stream())
                .filter(service -> own.contains(service.object()))
                .toList();
        var addresses = new DraftHosts(manifests, namespaces, namespace);
        var selection = new DraftSelection(services, namespaces.get(namespace), routes, addresses, deploy.isEmpty());
        var clientLines = new ArrayList<String>();
        var names = new DraftNames(everything);
        var clients = clients(selection, names, clientLines);
        var leaders = leaders(selection, names, clients);
        var targets = DraftTarget.of(applicationFirst(clients), leaders, namespace);
        var limits = new DraftLimits(namespaces.get(namespace), context.timers());
        var faults = new DraftFaults(targets, fragile(services), limits, deploy.isPresent());
        var experiments = deploy.isEmpty()
                ? DraftExperiments.inExistingCluster(targets, faults)
                : DraftExperiments.onTestbed(
                        targets,
                        DraftTarget.of(databases(selection, clients), leaders, namespace),
                        new DraftAuditErrors(targets, written(clients), namespace)
                                .experiments(manifests.objects(), context.topology(), faults),
                        faults);
        var times = new DraftTimes(targets, faults.longest().time(), faults.slowestToReplace());
        var byName = new DraftDefaultFaults(StackWorkloads.of(manifests.in(namespace), namespace), context.file());

        var lines = new ArrayList<String>();
        var hosts = addresses.outside();
        Stream.concat(
                        routes.bypassed(clients.values()).stream(),
                        new DraftGaps(manifests, namespaces.get(namespace), clients, leaders, !hosts.isEmpty())
                                .sentences().stream())
                .forEach(gap -> lines.add(NOT_TESTED + gap));
        byName.gaps(experiments.leftOut(), names).forEach(gap -> lines.add(NOT_TESTED + gap));
        hosts.forEach(host -> lines.add(CHECK + host));
        // A running stack has its Secrets, even if the input omits them.
        if (deploy.isPresent()) {
            new DraftSecrets(manifests, namespaces, namespace)
                    .missing(clients)
                    .forEach(secret -> lines.add(CHECK + secret));
        }
        lines.add("stack: " + YamlText.of(name));
        var several = services.stream()
                .anyMatch(service -> !service.manifests().namespace().equals(namespace));
        if (several || !namespace.equals(name)) {
            var mixed = several
                    || services.stream()
                            .anyMatch(service ->
                                    KubeObjects.namespace(service.object()).isEmpty());
            lines.add("namespace: " + YamlText.of(namespace)
                    + (mixed
                            ? GUESSED
                                    + (several
                                            ? "the Services are in several namespaces"
                                            : "some Services name no namespace")
                            : ""));
        }
        deploy.ifPresentOrElse(
                source -> {
                    lines.addAll(deployLines(source, withOperators));
                    lines.addAll(times.timers());
                },
                () -> lines.add("# There is no 'deploy' key: the stack must already be running."));
        lines.addAll(clientLines);
        lines.addAll(DraftDataClients.lines(manifests.in(namespace), selection.clients(), names));
        if (!leaders.isEmpty()) {
            lines.add("leaders:");
            leaders.forEach(leader -> lines.add("  " + YamlText.of(leader.name()) + ": {" + leader.keys() + "}"));
        }
        lines.addAll(promises(clients, times));
        lines.addAll(byName.plannedEvents(targets, faults));
        lines.addAll(experiments.section(names, deploy.isPresent()));
        // Comments quote names from the manifests, which may contain anything.
        return lines.stream()
                .map(line -> line.replaceAll("\\R|\\p{Cntrl}", " ") + "\n")
                .collect(Collectors.joining());
    }

    /** Users come to an application and not to its store, even if nothing shows which application is the entry point. */
    private static List<DraftedClient> applicationFirst(Map<String, DraftedClient> clients) {
        var application = clients.values().stream()
                .filter(client -> client.mayBeApplication() && !client.pollsMetrics())
                .limit(1);
        return Stream.concat(application, clients.values().stream()).distinct().toList();
    }

    /** The stores, and the workloads that are alone behind a Service. Stopping one of their pods can interrupt requests. */
    private List<String> fragile(List<DraftService> services) {
        return Stream.concat(
                        manifests.objects().stream().filter(DataOwners::holdsData),
                        services.stream()
                                .filter(service -> service.replicas() == 1)
                                .flatMap(service -> service.workloads().stream()))
                .map(KubeObjects::name)
                .distinct()
                .toList();
    }

    private static Set<Yaml> written(Map<String, DraftedClient> clients) {
        return clients.values().stream()
                .filter(DraftedClient::checksData)
                .flatMap(client -> client.owners().stream())
                .collect(Collectors.toSet());
    }

    /** The clients of databases, enabled or not; none unless an application has a client. Caches come last. */
    private static List<DraftedClient> databases(DraftSelection selection, Map<String, DraftedClient> enabled) {
        var application = enabled.values().stream()
                .anyMatch(client -> !client.reachesDatabase() && client.has(Feature.HEADERS) && !client.pollsMetrics());
        return selection.clients().stream()
                .filter(client -> application && client.reachesDatabase())
                .sorted(Comparator.comparing(client -> !client.has(Feature.DURABLE)))
                .toList();
    }

    /** The leaders with valid names: those that a label identifies, and one behind each other client that can find one. */
    private List<DraftLeader> leaders(DraftSelection selection, DraftNames names, Map<String, DraftedClient> clients) {
        var leaders = new ArrayList<>(selection.leaders());
        clients.forEach((name, client) -> {
            if (leaders.stream().allMatch(leader -> Collections.disjoint(leader.owners(), client.owners()))) {
                DraftLeader.behind(name, client, deploy.isPresent()).ifPresent(leaders::add);
            }
        });
        var taken = new HashSet<String>();
        return leaders.stream()
                .map(leader -> new DraftLeader(names.unique("", leader.name(), taken), leader.keys(), leader.owners()))
                .toList();
    }

    private static List<String> promises(Map<String, DraftedClient> clients, DraftTimes times) {
        var writers = clients.keySet().stream()
                .filter(client -> clients.get(client).checksData())
                .toList();
        var limits = Map.of("recoveryTime", times.recoveryTime(), "redundancyTime", times.redundancyTime());
        var lines = new ArrayList<>(List.of("promises:"));
        for (var promise : PromiseCatalog.load().all()) {
            var summary = Key.plainText(promise.description()).replaceFirst("(?s)\\.( .*)?$", "");
            var hint = GUESSED + times.reasonFor(promise.name()).orElse(StringUtils.uncapitalize(summary));
            if (promise.scope() == PromiseDescriptor.PromiseScope.REQUIRED) {
                lines.add("  " + promise.name() + ": " + limits.getOrDefault(promise.name(), promise.example()) + hint);
            } else if (promise.name().equals("noDataLoss") && !writers.isEmpty()) {
                lines.add("  noDataLoss: " + list(writers) + hint);
                writers.stream()
                        .filter(client -> !clients.get(client).has(Feature.DURABLE))
                        .filter(client -> clients.get(client).api().isEmpty())
                        .forEach(client -> lines.add(
                                "  # Remove " + client + " from noDataLoss if it is a cache that may lose writes."));
            } else if (!(promise instanceof PromiseCatalog.KeyedPromise)) {
                lines.add("  # " + promise.name() + ": " + promise.example() + "  # " + summary);
            }
        }
        return lines;
    }

    /** Adds the {@code clients} section, and returns the enabled clients by name. */
    private Map<String, DraftedClient> clients(DraftSelection selection, DraftNames names, List<String> lines) {
        var clients = selection.clients();
        var omitted = selection.omitted();
        var hasStores = manifests.objects().stream().anyMatch(DataOwners::holdsData);
        if (clients.isEmpty()) {
            throw new Problem(
                    "the manifests have no Service that a client can use"
                            + omitted.entrySet().stream()
                                    .map(one -> "\n  " + one.getKey() + ": " + one.getValue())
                                    .collect(Collectors.joining()),
                    "Add the application's Service to the manifests, or write the stack file yourself. "
                            + StackFile.REFERENCE);
        }
        lines.add("clients:");
        var taken = new HashSet<String>();
        var enabled = new LinkedHashMap<String, DraftedClient>();

        var explained = false;
        var caller = clients.stream()
                .filter(client -> client.draft().protocol() instanceof HttpProtocol && !client.pollsMetrics())
                .filter(client -> client.owners().stream()
                        .allMatch(owner -> DataStore.in(owner).isEmpty()))
                .min(Comparator.comparing(DraftedClient::blocked)
                        .thenComparing(client -> !client.name().matches(".*(api|backend).*")));
        for (var selected : clients) {
            var drafted = context.api()
                    .filter(any -> caller.equals(Optional.of(selected)))
                    .map(selected::calling)
                    .orElse(selected);
            var client = drafted.draft();
            var name = names.unique("", drafted.name(), taken);
            var obstacle = client.obstacle()
                    .or(() -> Optional.of("a stack has at most " + StackFile.MAX_CLIENTS + " clients")
                            .filter(reason -> taken.size() > StackFile.MAX_CLIENTS));
            var disabled = obstacle.isPresent() && !enabled.isEmpty();
            obstacle.ifPresent(
                    reason -> lines.add("  # " + (disabled ? "Disabled: " : "Check before running: ") + reason + "."));
            drafted.entrance()
                    .filter(any -> !disabled)
                    .ifPresent(
                            entrance -> lines.add("  # Enters through " + KubeObjects.title(entrance.route()) + "."));
            if (!disabled && drafted.reachesUnreadyPods()) {
                lines.add(
                        "  # Expect BROKEN: this Service also routes to pods that are not Ready, so requests fail while any pod is down.");
            }
            if (!disabled && drafted.reachesUnreadyLeader()) {
                lines.add(
                        "  # This Service ignores readiness, so a leader that hangs gets requests until it loses its label.");
            }
            if (drafted.api().filter(api -> api.description().secured()).isPresent()) {
                lines.add("  " + CHECK
                        + "the API asks for credentials. Add 'headers' or a 'login' (docs/guides/http.md).");
            }
            client.lines(name).forEach(line -> lines.add((disabled ? "  # " : "  ") + line));
            if (!disabled) {
                enabled.put(name, drafted);
                if ((!explained || drafted.owners().stream().anyMatch(DataOwners::holdsData))
                        && !drafted.writes()
                        && !drafted.pollsMetrics()
                        && !client.protocol().writeExample().isEmpty()) {
                    explained = true;
                    lines.add("  # To check data, give " + name + " keys like these, and list it under noDataLoss:");
                    client.protocol().writeExample().forEach(line -> lines.add("  #   " + line));
                }
            }
        }
        // Without another workload, a page can fail no more than the health path does.
        applicationFirst(enabled).stream()
                .limit(1)
                .filter(any -> (clients.size() > 1 || hasStores) && enabled.size() < StackFile.MAX_CLIENTS)
                .forEach(entry -> selection.homePage(entry).stream()
                        .flatMap(page -> page.lines(names.unique("home-", entry.name(), taken)).stream())
                        .forEach(line -> lines.add("  " + line)));
        omitted.forEach((service, reason) -> lines.add("  # No client for " + service + ": " + reason + "."));
        return enabled;
    }

    /** The types of the application's objects that no source defines. */
    private List<String> undefinedTypes() {
        var defined = Stream.concat(platform.stream(), manifests.objects().stream())
                .filter(object -> object.is("CustomResourceDefinition", "kind"))
                .map(definition -> definition.textAt("spec", "names", "kind").orElse("") + "."
                        + definition.textAt("spec", "group").orElse(""))
                .collect(Collectors.toSet());
        return manifests.objects().stream()
                .filter(object -> KubeObjects.isCustom(object)
                        || KubeObjects.group(object).equals("gateway.networking.k8s.io"))
                .map(KubeObjects::type)
                .distinct()
                .filter(type -> !defined.contains(type))
                .toList();
    }

    /** @param source the lines of the user's sources */
    private List<String> deployLines(String source, boolean withOperators) {
        var lines = new ArrayList<>(("deploy:" + source).lines().toList());
        var published = EnumSet.noneOf(PublishedOperator.class);
        for (var type : undefinedTypes()) {
            PublishedOperator.defining(type)
                    .ifPresentOrElse(
                            published::add,
                            () -> lines.add(CHECK + "add the operator and the CRD of " + type
                                    + " to the manifests, or list it under 'omit'."));
        }
        if (withOperators) {
            lines.addAll(1, published.stream().map(one -> "  - " + one.entry()).toList());
        }
        return lines;
    }

    /**
     * The text of the file, after it has passed the checks that {@code run} makes before it creates a testbed.
     *
     * @param directory the directory that the file will be in
     * @param schema the path or URL of the JSON Schema, for editors
     */
    public String verifiedText(Path directory, String schema, Programs programs) {
        var header = "# yaml-language-server: $schema=" + schema + "\n";
        // Without the published operators, because init downloads only what the user named.
        var checked = header + text(false);
        try {
            CustomManifests.of(StackFile.read(Yaml.parse("the generated file", checked), directory), programs);
        } catch (Problem invalid) {
            throw new Problem("cannot generate a valid stack file: " + invalid.getMessage(), invalid.remedy(), invalid);
        }
        return header + text();
    }
}
