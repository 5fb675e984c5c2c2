package aeterna.chaos.stackfile;

import static aeterna.chaos.check.Promises.neverTwoPrimaries;
import static aeterna.chaos.check.Promises.neverTwoPrimariesBehind;
import static aeterna.chaos.check.Promises.noAcknowledgedWriteLost;
import static aeterna.chaos.check.Promises.redundantAgainWithin;
import static aeterna.chaos.check.Promises.servedAgainWithin;

import aeterna.chaos.client.ClientProtocol.Feature;
import aeterna.chaos.cluster.Destination;
import aeterna.chaos.expect.Expectations;
import aeterna.chaos.expect.ExpectedVerdict;
import aeterna.chaos.extension.ValueType;
import aeterna.chaos.fault.catalog.FaultCatalog;
import aeterna.chaos.fault.spec.FaultForm;
import aeterna.chaos.fault.spec.FaultSpec;
import aeterna.chaos.fault.spec.TargetSpec;
import aeterna.chaos.format.Nearest;
import aeterna.chaos.model.Problem;
import aeterna.chaos.model.Promise;
import aeterna.chaos.workload.ClientWork;
import aeterna.chaos.yaml.ValidationErrors;
import aeterna.chaos.yaml.Yaml;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiConsumer;

/**
 * The contents of a custom stack's {@code stack.yaml}.
 *
 * @param name the stack's name in reports
 * @param namespace the namespace of its workloads and Services
 * @param source the source of its manifests; empty if it is already deployed
 * @param clients the built-in clients, in file order; none if there are only container clients
 * @param leaders the groups of pods that have a leader
 * @param promises the promised recovery time, time to full redundancy and data durability
 * @param expected the experiments that are not expected to be HELD
 * @param clientTimeout {@code clientTimeout}: how long client pods in an existing cluster run without contact to the harness
 * @param objectives the other promises, and the observation settings
 * @param nodeTimers {@code stock} or {@code tuned}; empty for the testbed's default
 * @param experiments the experiments that replace the default faults, in file order; none if the file has no such section
 * @param plannedEvents the default faults that have promises of their own
 * @param upgrade the promises that the file gives the upgrade itself
 * @param oldData the seed of the upgrade, and the tables that need none
 * @param build how the images are built from the repository
 * @param userWork the container clients, background loads and checks
 * @param productionHas the classes, node labels and capacity that a gate may assume
 * @param egress the destinations outside the testbed that its pods may connect to
 * @param location the file's name, for messages
 */
public record StackFile(
        String name,
        String namespace,
        Optional<DeploySpec> source,
        List<ClientSpec> clients,
        List<LeaderSpec> leaders,
        PromisedTimes promises,
        List<ExpectedVerdict> expected,
        Duration clientTimeout,
        ServiceObjectives objectives,
        Optional<String> nodeTimers,
        List<ExperimentSpec> experiments,
        Optional<PlannedEvents> plannedEvents,
        Optional<PlannedEvents> upgrade,
        OldData oldData,
        BuildSection build,
        UserWork userWork,
        List<String> productionHas,
        List<Destination> egress,
        String location) {
    /** Each client needs one of the testbed's reserved node ports. */
    public static final int MAX_CLIENTS = CustomPorts.COUNT;

    /** The name of the experiment that deploys a release over its reference. */
    public static final String UPGRADE = "upgrade-from-reference";

    public static final int MAX_BYTES = 256 * 1024;

    public static final String REFERENCE = "See docs/reference/stack-yaml.md.";

    private static final String ROLL_OUT = "roll-out";

    public StackFile {
        clients = List.copyOf(clients);
        leaders = List.copyOf(leaders);
        expected = List.copyOf(expected);
        experiments = List.copyOf(experiments);
    }

    /**
     * The basic promises, which apply to every fault.
     *
     * @param recoveryTime {@code recoveryTime}: the recovery time (RTO)
     * @param redundancyTime {@code redundancyTime}: the time to full redundancy
     * @param noDataLoss {@code noDataLoss}: the clients whose acknowledged writes must survive
     */
    public record PromisedTimes(Duration recoveryTime, Duration redundancyTime, List<String> noDataLoss) {
        public PromisedTimes {
            noDataLoss = List.copyOf(noDataLoss);
        }
    }

    public StackFile with(List<ClientSpec> others) {
        return with(others, build);
    }

    public StackFile with(BuildSection other) {
        return with(clients, other);
    }

    private StackFile with(List<ClientSpec> others, BuildSection build) {
        return new StackFile(
                name,
                namespace,
                source,
                others,
                leaders,
                promises,
                expected,
                clientTimeout,
                objectives,
                nodeTimers,
                experiments,
                plannedEvents,
                upgrade,
                oldData,
                build,
                userWork,
                productionHas,
                egress,
                location);
    }

    public Optional<ExperimentSpec> experiment(String experiment) {
        return experiments.stream().filter(one -> one.name().equals(experiment)).findFirst();
    }

    public List<Promise> promisesOf(ExperimentSpec experiment) {
        return experiment.replaced(allPromises(experiment.times(), experiment.objectives()));
    }

    /** The promises that the default faults of that name may have. */
    List<Promise> promisesOfDefault(String fault) {
        if (fault.equals(UPGRADE)) {
            return promisesOf(upgradeReplacing(List.of()));
        }
        return plannedEvents
                .filter(planned -> planned.faults().stream()
                        .anyMatch(listed -> FaultCatalog.kind(listed.text()).equals(FaultCatalog.kind(fault))))
                .map(planned -> allPromises(planned.times(), planned.objectives()))
                .orElseGet(this::allPromises);
    }

    /**
     * The promises of an upgrade. Unless the file gives it its own, they are those of a rollout.
     *
     * @param workloads those that serve requests and get new pods. The one whose rollout may take longest decides
     */
    public ExperimentSpec upgradeReplacing(Collection<String> workloads) {
        var own = upgrade.or(() -> plannedEvents.filter(planned -> planned.includes(List.of(UPGRADE))));
        if (own.isPresent() || workloads.isEmpty()) {
            return rollout(UPGRADE, own.or(() -> plannedEvents));
        }
        return workloads.stream()
                .map(this::rolloutOf)
                .max(Comparator.comparing(spec -> spec.times().recoveryTime()))
                .orElseThrow();
    }

    private ExperimentSpec rolloutOf(String workload) {
        return experiments.stream()
                .filter(one -> one.fault().is(ROLL_OUT)
                        && one.fault().targets().get(0).name().equals(workload))
                .findFirst()
                .orElseGet(() -> rollout(
                        workload,
                        plannedEvents.filter(
                                planned -> planned.includes(List.of(ROLL_OUT, ROLL_OUT + "[" + workload + "]")))));
    }

    private ExperimentSpec rollout(String workload, Optional<PlannedEvents> planned) {
        return ExperimentSpec.inheriting(
                UPGRADE,
                new FaultSpec(
                        ROLL_OUT,
                        FaultForm.WORKLOAD,
                        List.of(TargetSpec.pod(TargetSpec.TargetRole.WORKLOAD, workload)),
                        Map.of(),
                        List.of(),
                        List.of()),
                planned.map(PlannedEvents::times).orElse(promises),
                planned.map(PlannedEvents::objectives).orElse(objectives));
    }

    /** All promises of the file. They apply to every fault, unless an experiment has its own. */
    public List<Promise> allPromises() {
        return allPromises(promises, objectives);
    }

    /** The wording of the promises of each experiment and planned event. Those of every other fault have the empty name. */
    public Map<String, List<String>> promiseTexts() {
        var texts = new TreeMap<String, List<String>>();
        BiConsumer<String, List<Promise>> add = (name, all) ->
                texts.put(name, all.stream().map(Promise::toString).toList());
        add.accept("", allPromises());
        plannedEvents.stream()
                .flatMap(planned -> planned.faults().stream())
                .forEach(fault -> add.accept(fault.text(), promisesOfDefault(fault.text())));
        experiments.forEach(experiment -> add.accept(experiment.name(), promisesOf(experiment)));
        return texts;
    }

    private List<Promise> allPromises(PromisedTimes times, ServiceObjectives others) {
        var all = new ArrayList<>(
                List.of(servedAgainWithin(times.recoveryTime()), redundantAgainWithin(times.redundancyTime())));
        if (!promises.noDataLoss().isEmpty()) {
            all.add(noAcknowledgedWriteLost());
        }
        // Only acknowledged writes can reveal a second primary.
        var databases = clients.stream()
                .filter(client -> client.supports(Feature.TIMELINES)
                        && promises.noDataLoss().contains(client.name()))
                .map(ClientSpec::name)
                .toList();
        if (databases.size() == 1) {
            all.add(neverTwoPrimaries());
        } else {
            databases.forEach(database -> all.add(neverTwoPrimariesBehind(database)));
        }
        all.addAll(others.promises());
        all.addAll(userWork.promises());
        return all;
    }

    /** The expected verdicts of its experiments. */
    public Expectations expectations() {
        return Expectations.ofStack(name, expected, FaultCatalog::storedName);
    }

    /**
     * Rejects entries of {@code expected} for faults that the stack does not have, because they would never be checked.
     *
     * @param faults the names of its experiments and of their fault kinds
     */
    public void requireExpectedAmong(Collection<String> faults) {
        var errors = new ValidationErrors();
        expected.stream()
                .map(ExpectedVerdict::fault)
                .filter(fault -> !faults.contains(fault.text()))
                .forEach(fault -> errors.add(
                        fault,
                        "unknown fault '" + fault.text() + "' for this stack",
                        Nearest.remedy(fault.text(), faults)));
        errors.throwIfAny(
                location,
                "has invalid entries under 'expected'",
                "`./chaos list --stack FILE` lists the stack's faults.");
    }

    /**
     * Rejects entries of {@code plannedEvents} that would have no effect.
     *
     * @param faults the names of the default faults and of their kinds
     */
    public void requirePlannedAmong(Collection<String> faults) {
        var errors = new ValidationErrors();
        plannedEvents.stream()
                .flatMap(planned -> planned.faults().stream())
                .filter(fault -> !faults.contains(fault.text()))
                .forEach(fault -> errors.add(
                        fault,
                        "'" + fault.text() + "' is no default fault of this stack",
                        experiment(fault.text()).isPresent()
                                ? "Set the promises in that experiment."
                                : Nearest.remedy(fault.text(), faults)));
        errors.throwIfAny(
                location,
                "has invalid entries under 'plannedEvents'",
                "`./chaos list faults --stack FILE` lists the stack's faults.");
    }

    /** Every client reads during a fault. One that is listed under {@code noDataLoss}, or has a {@code write}, also writes. */
    public ClientWork work(ClientSpec client) {
        var checked = promises.noDataLoss().contains(client.name());
        return new ClientWork(
                checked,
                client.every(),
                client.deadline(),
                client.latencyLimit(),
                client.expiry(),
                !checked && client.protocol().declaresWrite(client.arguments()));
    }

    /**
     * Reads a stack file of at most 256 KiB.
     *
     * @throws Problem with every error in the file
     */
    public static StackFile read(Path file) {
        return read(file, Optional.empty());
    }

    /** The same, with the experiments of another file after its own. */
    public static StackFile read(Path file, Optional<ExperimentsFile> added) {
        if (file.toFile().length() > MAX_BYTES) {
            throw new Problem(
                    file + " is larger than " + MAX_BYTES / 1024 + " KiB, the limit for a stack file",
                    "Specify the stack file, not the manifests. `./chaos init` generates one.");
        }
        var documents = Yaml.readAll(file);
        if (documents.isEmpty() || documents.get(0).at("apiVersion").isPresent()) {
            throw new Problem(
                    file + (documents.isEmpty() ? " is empty" : " is a Kubernetes manifest, not a stack file"),
                    "Generate a stack file from your manifests with `./chaos init`.");
        }
        if (documents.size() > 1) {
            throw documents
                    .get(1)
                    .problem(
                            "a stack file must be a single YAML document",
                            "Remove the '---' line, or use one file for each stack.");
        }
        return new StackFileParser(
                        documents.get(0),
                        Optional.ofNullable(file.toAbsolutePath().getParent()).orElse(file))
                .parse(added);
    }

    /** Parses the value of a {@code deploy} key, with paths relative to the given directory. */
    public static DeploySpec source(String deploy, Path directory) {
        return new DeploySection(directory).read(Yaml.parse("deploy", deploy));
    }

    /**
     * Parses a stack file.
     *
     * @param directory the base of relative paths
     */
    public static StackFile read(Yaml file, Path directory) {
        return new StackFileParser(file, directory).parse(Optional.empty());
    }

    static Duration duration(Yaml value) {
        return ValueType.duration().read(value);
    }
}
