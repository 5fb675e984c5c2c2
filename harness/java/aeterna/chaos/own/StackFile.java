package aeterna.chaos.own;

import static aeterna.chaos.check.Promises.neverTwoPrimaries;
import static aeterna.chaos.check.Promises.neverTwoPrimariesBehind;
import static aeterna.chaos.check.Promises.noAcknowledgedWriteLost;
import static aeterna.chaos.check.Promises.redundantAgainWithin;
import static aeterna.chaos.check.Promises.servedAgainWithin;

import aeterna.chaos.check.ImplicitChecks;
import aeterna.chaos.client.EndpointSpec.Protocol;
import aeterna.chaos.expect.Expectations;
import aeterna.chaos.model.Nearest;
import aeterna.chaos.model.Problem;
import aeterna.chaos.model.Promise;
import aeterna.chaos.probe.ProbeMain;
import aeterna.chaos.time.DurationText;
import aeterna.chaos.workload.ClientWork;
import aeterna.chaos.yaml.Objections;
import aeterna.chaos.yaml.Yaml;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * A stack of one's own, as its file describes it.
 *
 * @param name its name in reports
 * @param namespace where all of it is
 * @param source where its manifests are had from; empty when it is deployed already
 * @param clients who works with it during a fault, in the order of the file; at least one
 * @param leaders those of its pods of which one leads
 * @param promises what it must keep
 * @param expected which losses are known not to end with HELD
 * @param silence how long clients inside a cluster of others go on without the harness
 * @param objectives its further promises, and how it is observed
 */
public record StackFile(
        String name,
        String namespace,
        Optional<ManifestSource> source,
        List<ClientSpec> clients,
        List<LeaderSpec> leaders,
        PromisedTimes promises,
        List<ExpectedVerdict> expected,
        Duration silence,
        ServiceObjectives objectives) {
    /** As many ways in as a testbed has ports for. */
    static final int MOST_CLIENTS = OwnPorts.COUNT;

    private static final String EXAMPLE = "docs/custom-stack.md has a whole file.";

    private static final String SILENCE = "clients end after";

    public StackFile {
        clients = List.copyOf(clients);
        leaders = List.copyOf(leaders);
        expected = List.copyOf(expected);
    }

    /** One without further objectives. */
    public StackFile(
            String name,
            String namespace,
            Optional<ManifestSource> source,
            List<ClientSpec> clients,
            List<LeaderSpec> leaders,
            PromisedTimes promises,
            List<ExpectedVerdict> expected,
            Duration silence) {
        this(name, namespace, source, clients, leaders, promises, expected, silence, ServiceObjectives.NONE);
    }

    /**
     * What the stack must keep, whatever is lost.
     *
     * @param served within which clients are served again
     * @param redundant within which all of it is whole again
     * @param nothingLost the clients whose acknowledged writes must be there afterwards
     */
    public record PromisedTimes(Duration served, Duration redundant, List<String> nothingLost) {
        public PromisedTimes {
            nothingLost = List.copyOf(nothingLost);
        }
    }

    /** The same with those clients. */
    StackFile with(List<ClientSpec> others) {
        return new StackFile(name, namespace, source, others, leaders, promises, expected, silence, objectives);
    }

    /** Everything that it promises, whatever is lost. */
    public List<Promise> allPromises() {
        var all = new ArrayList<>(
                List.of(servedAgainWithin(promises.served()), redundantAgainWithin(promises.redundant())));
        if (!promises.nothingLost().isEmpty()) {
            all.add(noAcknowledgedWriteLost());
        }
        // Only acknowledged writes tell.
        var databases = clients.stream()
                .filter(client -> client.protocol() == Protocol.POSTGRES
                        && promises.nothingLost().contains(client.name()))
                .map(ClientSpec::name)
                .toList();
        if (databases.size() == 1) {
            all.add(neverTwoPrimaries());
        } else {
            databases.forEach(database -> all.add(neverTwoPrimariesBehind(database)));
        }
        all.addAll(objectives.promises());
        return all;
    }

    /** What its experiments are expected to end with. */
    public Expectations expectations() {
        return Expectations.ofStack(
                name,
                expected.stream().collect(Collectors.toMap(one -> one.loss().text(), ExpectedVerdict::expectation)));
    }

    /**
     * Refuses expectations of what the stack cannot lose: nobody would ever compare them with anything.
     *
     * @param losses the names of all that it can lose, and of their kinds
     */
    public void demandExpectedAmong(Collection<String> losses) {
        var objections = new Objections();
        expected.stream()
                .map(ExpectedVerdict::loss)
                .filter(loss -> !losses.contains(loss.text()))
                .forEach(loss -> objections.add(
                        loss, "the stack cannot lose '" + loss.text() + "'", Nearest.remedy(loss.text(), losses)));
        objections.raise(
                clients.get(0).place().file(),
                "expects verdicts that there will not be",
                "`./chaos list --stack FILE` names what it can lose.");
    }

    /** What a client does during a fault: it writes where nothing of that may be lost. */
    ClientWork work(ClientSpec client) {
        return new ClientWork(
                promises.nothingLost().contains(client.name()),
                client.every(),
                client.deadline(),
                client.latencyLimit());
    }

    /** Reads a file; throws a {@link Problem} with everything that is wrong with it. */
    public static StackFile read(Path file) {
        var folder = Optional.ofNullable(file.toAbsolutePath().getParent()).orElse(file);
        return read(Yaml.read(file), folder);
    }

    /** What a file would say under {@code deploy}. */
    public static ManifestSource source(String deploy, Path folder) {
        return ManifestSource.read(Yaml.parse("deploy", deploy), folder);
    }

    /** @param folder what its paths start from */
    static StackFile read(Yaml file, Path folder) {
        var objections = new Objections();
        objections.attempt(() -> file.only(Set.of(
                "stack", "namespace", "deploy", "clients", "leaders", "promises", "observation", "expected", SILENCE)));
        var name = objections.reading(() -> named(file.get("stack")));
        var namespace = objections.reading(() -> file.find("namespace").map(StackFile::named));
        var source = objections.reading(() -> file.find("deploy")
                .filter(deploy -> !deploy.isEmpty())
                .map(deploy -> ManifestSource.read(deploy, folder)));
        var clients = several(file, "clients", objections, ClientSpec::read);
        if (clients.isEmpty()) {
            objections.add(
                    file,
                    "no client works with it",
                    "Say under 'clients' who does, such as web: {http: \"web:8080/\"}.");
        } else if (clients.size() > MOST_CLIENTS) {
            objections.add(
                    file.get("clients"),
                    clients.size() + " clients, and a testbed has " + MOST_CLIENTS + " ways in",
                    "Name at most " + MOST_CLIENTS + ".");
        }
        var leaders = several(file, "leaders", objections, entry -> LeaderSpec.read(entry, clients));
        var section = objections.reading(() -> new PromisesSection(file, clients));
        var promises = section.flatMap(read -> objections.reading(read::times));
        var objectives = section.flatMap(read ->
                objections.reading(() -> read.objectives(file.find("leaders").isPresent())));
        var expected = new ArrayList<ExpectedVerdict>();
        objections.attempt(() -> file.find("expected")
                .ifPresent(losses -> losses.map()
                        .forEach((loss, verdict) -> objections
                                .reading(() -> Expectations.expectation(verdict))
                                .ifPresent(one -> expected.add(new ExpectedVerdict(losses.key(loss), one))))));
        var silence = objections.reading(() -> file.find(SILENCE).map(StackFile::duration));
        objections.raise(file.file(), "describes no stack", EXAMPLE);
        var stack = new StackFile(
                name.orElseThrow(),
                namespace.orElseThrow().orElse(name.orElseThrow()),
                source.orElseThrow(),
                clients,
                leaders,
                promises.orElseThrow(),
                expected,
                silence.orElseThrow().orElse(ProbeMain.SILENCE),
                objectives.orElseThrow());
        expected.forEach(one -> objections.attempt(() ->
                Expectations.demandNamed(one.loss(), one.expectation(), stack.allPromises(), ImplicitChecks.IDS)));
        objections.raise(file.file(), "expects promises to break that it does not make", EXAMPLE);
        return stack;
    }

    /** One entry of a mapping. */
    record Named(String name, Yaml value) {}

    private static <T> List<T> several(Yaml file, String key, Objections objections, Function<Named, T> reading) {
        var all = new ArrayList<T>();
        objections.attempt(() -> file.find(key)
                .ifPresent(entries -> entries.map()
                        .forEach((name, value) -> objections
                                .reading(() -> reading.apply(new Named(named(entries.key(name)), value)))
                                .ifPresent(all::add))));
        return all;
    }

    /** A name that can be Kubernetes' as well. */
    private static String named(Yaml name) {
        if (!name.text().matches("[a-z0-9]([a-z0-9-]{0,38}[a-z0-9])?")) {
            throw name.problem(
                    "'" + name.text() + "' cannot be a name", "Use lower-case letters, digits and dashes, at most 40.");
        }
        return name.text();
    }

    static Duration duration(Yaml value) {
        try {
            return DurationText.parse(value.text());
        } catch (Problem unreadable) {
            throw value.problem(unreadable.getMessage(), unreadable.remedy());
        }
    }
}
