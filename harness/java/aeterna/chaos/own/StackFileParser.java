package aeterna.chaos.own;

import aeterna.chaos.check.ImplicitChecks;
import aeterna.chaos.expect.Expectations;
import aeterna.chaos.fault.FaultKind;
import aeterna.chaos.probe.ProbeMain;
import aeterna.chaos.yaml.Objections;
import aeterna.chaos.yaml.Yaml;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Predicate;

/** Parses a stack file. It reports all errors together, and each mistake only once. */
final class StackFileParser {
    static final Set<String> KEYS = Set.of(
            "stack",
            "namespace",
            "deploy",
            "nodeTimers",
            "clients",
            "leaders",
            "promises",
            "observation",
            "expected",
            "clientTimeout");

    /** Leaves room for the prefix of a client's NodePort Service. */
    static final int MAX_NAME = 40;

    private static final int MAX_NAMESPACE = 63;

    private final Yaml root;
    private final Section file;
    private final Path directory;
    private final Objections objections = new Objections();

    StackFileParser(Yaml root, Path directory) {
        this.root = root;
        this.directory = directory;
        file = Section.of(root, KEYS);
    }

    StackFile parse() {
        var name = objections.reading(() -> name(file.get("stack"), MAX_NAME));
        var namespace =
                file.has("namespace") ? objections.reading(() -> name(file.get("namespace"), MAX_NAMESPACE)) : name;
        var source = objections.reading(() -> file.find("deploy")
                .filter(deploy -> !deploy.isEmpty())
                .map(deploy -> ManifestSource.read(deploy, directory)));
        var timers = objections.reading(() -> file.find("nodeTimers").map(StackFileParser::nodeTimers));
        var declared = objections.reading(this::declaredClients);
        var clients = declared.isEmpty()
                ? List.<ClientSpec>of()
                : entries("clients", (client, value) -> ClientSection.read(client, value, namespace));
        // A reference to a client that has an error is not a second error.
        Predicate<String> invalid =
                client -> declared.map(names -> names.contains(client)).orElse(true)
                        && clients.stream().noneMatch(valid -> valid.name().equals(client));
        var leaders = entries("leaders", (group, value) -> LeaderSpec.read(group, value, clients, invalid));
        var section = objections.reading(() -> new PromisesSection(file, clients, invalid));
        var promises = section.flatMap(read -> objections.reading(read::times));
        var objectives = section.flatMap(read -> objections.reading(() -> read.objectives(file.has("leaders"))));
        var expected = new ArrayList<ExpectedVerdict>();
        objections.attempt(() -> file.find("expected")
                .ifPresent(faults -> faults.map()
                        .forEach((fault, verdict) -> objections
                                .reading(() -> Expectations.expectation(verdict))
                                .ifPresent(one -> expected.add(new ExpectedVerdict(faults.key(fault), one))))));
        rejectDuplicates(expected);
        var timeout = objections.reading(() -> file.find("clientTimeout").map(StackFile::duration));
        raise();
        var stack = new StackFile(
                name.orElseThrow(),
                namespace.orElseThrow(),
                source.orElseThrow(),
                clients,
                leaders,
                promises.orElseThrow(),
                expected,
                timeout.orElseThrow().orElse(ProbeMain.SILENCE),
                objectives.orElseThrow(),
                timers.orElseThrow());
        expected.forEach(one -> objections.attempt(() ->
                Expectations.demandNamed(one.loss(), one.expectation(), stack.allPromises(), ImplicitChecks.IDS)));
        raise();
        return stack;
    }

    /** A fault can have an old and a new name. */
    private void rejectDuplicates(List<ExpectedVerdict> expected) {
        var seen = new HashSet<String>();
        for (var entry : expected) {
            if (!seen.add(FaultKind.storedName(entry.loss().text()))) {
                objections.add(
                        entry.loss(),
                        "'" + entry.loss().text() + "' names the same fault as an earlier entry",
                        "Keep one of them.");
            }
        }
    }

    private void raise() {
        objections.raise(root.file(), "is invalid", StackFile.REFERENCE);
    }

    private Set<String> declaredClients() {
        var names = file.find("clients").map(Yaml::map).orElse(Map.of()).keySet();
        if (names.isEmpty()) {
            throw root.problem(
                    "the stack has no clients", "Add one under 'clients', such as web: {http: \"web:8080/\"}.");
        }
        if (names.size() > StackFile.MOST_CLIENTS) {
            objections.add(
                    file.get("clients"),
                    "the stack has " + names.size() + " clients, and the maximum is " + StackFile.MOST_CLIENTS,
                    "Remove some, or split the file.");
        }
        return names;
    }

    private <T> List<T> entries(String key, BiFunction<String, Yaml, T> parser) {
        var all = new ArrayList<T>();
        objections.attempt(() -> file.find(key)
                .ifPresent(entries -> entries.map()
                        .forEach((name, value) -> objections
                                .reading(() -> parser.apply(name(entries.key(name), MAX_NAME), value))
                                .ifPresent(all::add))));
        return all;
    }

    private static String nodeTimers(Yaml value) {
        if (!value.text().matches("stock|tuned")) {
            throw value.problem(
                    "invalid nodeTimers '" + value.text() + "'",
                    "Use stock for Kubernetes' defaults, or tuned for faster detection of node failures.");
        }
        return value.text();
    }

    /** A DNS label, because the name becomes part of Kubernetes object names. */
    private static String name(Yaml name, int maxLength) {
        if (name.text().length() > maxLength || !name.text().matches("[a-z0-9]([a-z0-9-]*[a-z0-9])?")) {
            throw name.problem(
                    "invalid name '" + name.text() + "'",
                    "Use at most " + maxLength + " lower-case letters, digits and dashes, with no dash at either end.");
        }
        return name.text();
    }
}
