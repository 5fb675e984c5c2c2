package aeterna.chaos.stackfile;

import aeterna.chaos.check.PromiseCatalog;
import aeterna.chaos.check.PromiseContext;
import aeterna.chaos.check.PromiseDescriptor;
import aeterna.chaos.check.PromiseDescriptor.PromiseScope;
import aeterna.chaos.check.Promises;
import aeterna.chaos.check.data.NoRevertedWrites;
import aeterna.chaos.client.ClientProtocol.Feature;
import aeterna.chaos.extension.Registry;
import aeterna.chaos.extension.ValueType;
import aeterna.chaos.model.JudgeSettings;
import aeterna.chaos.model.Problem;
import aeterna.chaos.model.Promise;
import aeterna.chaos.model.SqlIsolation;
import aeterna.chaos.model.Transaction.TransactionWorkload;
import aeterna.chaos.yaml.Yaml;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Reads {@code promises} through their descriptors, and refuses a promise that the stack's clients cannot judge. */
final class PromisesSection {
    private static final String RECOVERY = "recoveryTime";
    private static final String REDUNDANCY = "redundancyTime";
    private static final String NO_DATA_LOSS = "noDataLoss";

    /** The keys of {@link StackFile.PromisedTimes}. */
    private static final Set<String> BASIC = Set.of(RECOVERY, REDUNDANCY, NO_DATA_LOSS);

    private final Registry<PromiseDescriptor<?>> catalog;
    private final PromiseClients clients;
    private final Section section;
    private final Section observation;
    private final boolean ofExperiment;
    private final JudgeSettings judging;
    private final Optional<Duration> timeout;

    private PromisesSection(
            Registry<PromiseDescriptor<?>> catalog,
            PromiseClients clients,
            Section section,
            Section observation,
            boolean ofExperiment) {
        this.catalog = catalog;
        this.clients = clients;
        this.section = section;
        this.observation = observation;
        this.ofExperiment = ofExperiment;
        judging = ObservationSection.settings(observation);
        timeout = observation.read("timeout", ValueType.duration());
    }

    static PromisesSection of(Section file, PromiseClients clients) {
        var catalog = PromiseCatalog.load();
        var keys = catalog.all().stream()
                .filter(promise -> promise.scope() != PromiseScope.EXPERIMENT)
                .map(PromiseDescriptor::name)
                .collect(Collectors.toSet());
        return new PromisesSection(
                catalog,
                clients,
                promisesIn(file.get("promises"), keys),
                file.child("observation", ObservationSection.KEYS),
                false);
    }

    private static Section promisesIn(Yaml mapping, Set<String> keys) {
        return Section.of(mapping, keys, " A custom promise needs --extension JAR.");
    }

    /** These promises and settings, overridden key by key by those of an experiment. */
    PromisesSection overriddenBy(Section experiment) {
        var own = experiment
                .find("promises")
                .map(value -> promisesIn(value, Set.copyOf(catalog.names())))
                .orElseGet(() -> Section.empty(experiment.mapping()));
        if (own.has(NO_DATA_LOSS) && own.list(NO_DATA_LOSS).isEmpty()) {
            throw own.get(NO_DATA_LOSS)
                    .problem(
                            "an experiment cannot turn 'noDataLoss' off",
                            "Promise a lossWindow, or state the loss under 'expected'.");
        }
        return overriddenBy(own, experiment.child("observation", ObservationSection.KEYS));
    }

    PromisesSection overriddenBy(Section promises, Section settings) {
        return new PromisesSection(catalog, clients, promises.over(section), settings.over(observation), true);
    }

    StackFile.PromisedTimes times() {
        var declared = new DeclaredPromises(false, false).read(promise -> BASIC.contains(promise.name()));
        return new StackFile.PromisedTimes(
                StackFile.duration(section.get(RECOVERY)),
                StackFile.duration(section.get(REDUNDANCY)),
                declared.writers());
    }

    ServiceObjectives objectives(boolean hasLeaders) {
        var declared = new DeclaredPromises(hasLeaders, false)
                .read(promise -> !BASIC.contains(promise.name()) && promise.scope() != PromiseScope.EXPERIMENT);
        declared.promises.addAll(
                declared.afterReads,
                declared.readers.keySet().stream()
                        .map(Promises::noUnwrittenValueRead)
                        .toList());
        return new ServiceObjectives(
                declared.promises,
                declared.waived,
                judging,
                timeout,
                clients.workloads(
                        declared.readers,
                        declared.registers,
                        section.find(NoRevertedWrites.ID).map(listed -> declared.overwriters),
                        declared.transactions));
    }

    /**
     * An experiment's promises that replace another, by the id of that one.
     *
     * @param fixedDuration whether the fault is removed after a fixed time
     */
    Map<String, List<Promise>> replacements(boolean fixedDuration) {
        return new DeclaredPromises(false, fixedDuration)
                .read(promise -> promise.scope() == PromiseScope.EXPERIMENT)
                .replacements;
    }

    /** Collects what the descriptors declare. */
    private final class DeclaredPromises implements PromiseContext {
        private final boolean hasLeaders;
        private final boolean fixedDuration;
        private final List<Promise> promises = new ArrayList<>();
        private final List<String> waived = new ArrayList<>();
        private final Map<String, List<Promise>> replacements = new HashMap<>();
        private final Map<String, Yaml> readers = new LinkedHashMap<>();
        private final Map<String, Yaml> registers = new LinkedHashMap<>();
        private final Map<String, Yaml> overwriters = new LinkedHashMap<>();
        private final List<ConsistencySpec.TransactionSpec> transactions = new ArrayList<>();

        /** The index after the last promise about reads. */
        private int afterReads;

        /** The key that is being read, and its promises. */
        private String key = "";

        private List<Promise> added = List.of();

        DeclaredPromises(boolean hasLeaders, boolean fixedDuration) {
            this.hasLeaders = hasLeaders;
            this.fixedDuration = fixedDuration;
        }

        DeclaredPromises read(Predicate<PromiseDescriptor<?>> wanted) {
            catalog.all().stream().filter(wanted).forEach(descriptor -> {
                var liftable = ofExperiment && descriptor.scope() == PromiseScope.OPTIONAL;
                section.find(descriptor.name())
                        .filter(value -> !liftable || !value.textAt().equals(Optional.of("none")))
                        .ifPresent(value -> declare(descriptor, value));
            });
            return this;
        }

        private <T> void declare(PromiseDescriptor<T> descriptor, Yaml value) {
            key = descriptor.name();
            added = new ArrayList<>();
            try {
                ValueType.checkAt(
                        value, () -> descriptor.declare(descriptor.type().read(value), this));
            } catch (Problem invalid) {
                throw invalid;
            } catch (RuntimeException | LinkageError | AssertionError crash) {
                throw new Problem(
                                Registry.origin(descriptor) + " failed: " + crash,
                                "Fix that class, and put its libraries on the class path.",
                                crash)
                        .at(value.file(), value.line() + 1);
            }
            if (!(descriptor instanceof PromiseCatalog.KeyedPromise)) {
                checkExtension(value);
            }
            promises.addAll(added);
        }

        /** Baselines identify a promise by its id, and {@code summary.json} by its text. */
        private void checkExtension(Yaml value) {
            if (added.isEmpty() && !value.textAt().orElse("").equalsIgnoreCase("false")) {
                throw value.problem(
                        "'" + key + "' makes no promise with this value", "Change the value, or remove the key.");
            }
            var taken = new HashSet<>(BASIC);
            promises.forEach(promise -> taken.addAll(List.of(promise.id(), promise.toString())));
            for (var promise : added) {
                if (taken.contains(promise.id()) || taken.contains(promise.toString())) {
                    throw value.problem(
                            "'" + key + "' repeats the id or the text of another promise: " + promise.id() + ", '"
                                    + promise + "'",
                            "Make each promise once, with a distinct id and text.");
                }
                taken.addAll(List.of(promise.id(), promise.toString()));
            }
        }

        @Override
        public void add(Promise promise) {
            clients.requireJudgeable(promise, judging, timeout.orElse(ServiceObjectives.TIMEOUT));
            added.add(promise);
        }

        @Override
        public void requireClient(String name) {
            clients.require(name);
        }

        @Override
        public List<String> writers() {
            return section.list(NO_DATA_LOSS).stream().map(Yaml::text).toList();
        }

        @Override
        public void requireWritable(String client) {
            clients.requireWritable(client);
        }

        @Override
        public void requireConsumer(Yaml client) {
            clients.requireConsumer(client, writers());
        }

        @Override
        public void requireStream(String client) {
            clients.requireStream(client);
        }

        @Override
        public void readInstances(Yaml client) {
            readers.putIfAbsent(clients.supported(client, key, Feature.REGISTERS), client);
            afterReads = promises.size() + added.size() + 1;
        }

        @Override
        public void overwriteKeys(Yaml client) {
            overwriters.putIfAbsent(clients.supported(client, key, Feature.REGISTERS), client);
        }

        @Override
        public void useRegister(Yaml client) {
            registers.putIfAbsent(clients.supported(client, key, Feature.REGISTERS), client);
        }

        @Override
        public void runTransactions(Yaml client, TransactionWorkload workload, SqlIsolation isolation) {
            clients.supported(client, key, Feature.TRANSACTIONS);
            transactions.add(new ConsistencySpec.TransactionSpec(client, workload, isolation));
        }

        @Override
        public void waive() {
            waived.add(key);
        }

        @Override
        public void replace(String id) {
            // noDataLoss still lists the clients that write. Any other replaced key would have no effect.
            if (!id.equals(NO_DATA_LOSS) && section.own(id).isPresent()) {
                throw new Problem("'" + key + "' replaces '" + id + "'", "Keep one of them.");
            }
            replacements.put(id, added);
        }

        @Override
        public boolean hasLeaders() {
            return hasLeaders;
        }

        @Override
        public boolean hasFixedDuration() {
            return fixedDuration;
        }
    }
}
