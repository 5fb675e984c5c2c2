package aeterna.chaos.fault.catalog;

import aeterna.chaos.cluster.Testbed;
import aeterna.chaos.extension.Key;
import aeterna.chaos.extension.Registry;
import aeterna.chaos.fault.spec.FaultForm;
import aeterna.chaos.model.Problem;
import aeterna.chaos.model.Undo;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** The built-in faults, followed by those of the extensions on the class path. */
public final class FaultCatalog {
    /** A fault of the first release that never had an effect. Lists of faults may still name it. */
    public static final String REMOVED = "skew-clock";

    private static final List<String> RESERVED =
            List.of(REMOVED, "kill-leader", "freeze-leaders-node", "duration", "minDuration");

    private static final Set<FaultForm> EXPLORABLE = Set.of(
            FaultForm.NONE,
            FaultForm.PODS,
            FaultForm.NODES,
            FaultForm.ZONES,
            FaultForm.ANY_TARGET,
            FaultForm.GROUP,
            FaultForm.SIDES,
            FaultForm.NODE_SIDES);

    private final List<FaultDescriptor> all;
    private final Map<String, FaultDescriptor> byNameOrAlias = new HashMap<>();

    FaultCatalog(List<FaultDescriptor> all) {
        this.all = all;
        all.forEach(fault -> byNameOrAlias.put(fault.name(), fault));
        for (var fault : all) {
            for (var alias : fault.aliases()) {
                var other = byNameOrAlias.putIfAbsent(alias, fault);
                require(
                        other == null && !RESERVED.contains(alias),
                        fault,
                        "has the alias '" + alias + "', which is "
                                + (other == null ? "reserved" : "used by " + Registry.origin(other)));
            }
            if (!isBuiltIn(fault)) {
                validate(fault);
            }
        }
    }

    /** Searches the class path. Throws a {@link Problem} if an extension is invalid or cannot be loaded. */
    public static FaultCatalog load() {
        return new FaultCatalog(Registry.<FaultDescriptor>load(FaultDescriptor.class, BuiltInFaults.ALL, RESERVED)
                .all());
    }

    private static void validate(FaultDescriptor fault) {
        var form = fault.targets();
        var custom = fault instanceof CustomFault;
        require(
                form != null
                        && form != FaultForm.STEPS
                        && !(custom && form.roles().isEmpty()),
                fault,
                "cannot have the targets " + form);
        var taken = new HashSet<>(form.keys());
        taken.addAll(RESERVED);
        for (var key : fault.parameters()) {
            require(taken.add(key.name()), fault, "has the parameter '" + key + "', whose name is already in use");
        }
        fault.effect().ifPresent(effect -> {
            require(
                    EXPLORABLE.contains(form) && fault.parameters().stream().noneMatch(Key::isRequired),
                    fault,
                    "has an effect, but explore cannot supply its targets or required parameters");
            require(
                    !custom || effect != FaultDescriptor.Effect.KILLS,
                    fault,
                    "has a duration, so its effect cannot be KILLS");
        });
    }

    private static void require(boolean valid, FaultDescriptor fault, String defect) {
        if (!valid) {
            throw new Problem(Registry.origin(fault) + " " + defect, "Fix the extension, or remove its jar.");
        }
    }

    /** The faults that {@code --faults} selects without names. Extensions never change them. */
    public static List<FaultDescriptor> standard() {
        return BuiltInFaults.STANDARD;
    }

    public static boolean isBuiltIn(FaultDescriptor fault) {
        return fault instanceof BuiltInFault;
    }

    /** As {@link #get}. It searches the class path only for a name that is not built in. */
    public static FaultDescriptor descriptor(String name) {
        return builtIn(name).orElseGet(() -> load().get(name));
    }

    private static Optional<FaultDescriptor> builtIn(String name) {
        return BuiltInFaults.ALL.stream()
                .filter(fault -> fault.name().equals(name))
                .findFirst();
    }

    public List<FaultDescriptor> all() {
        return all;
    }

    public Optional<FaultDescriptor> find(String nameOrAlias) {
        return Optional.ofNullable(byNameOrAlias.get(nameOrAlias));
    }

    /** Throws a {@link Problem} if no fault has that name or alias. */
    public FaultDescriptor get(String name) {
        return find(name).orElseThrow(() -> new Problem("unknown fault '" + name + "'", remedy(name)));
    }

    /** What to do about an unknown name. */
    public String remedy(String name) {
        return ForeignNames.remedy(name, all.stream().map(FaultDescriptor::name).toList())
                + " A custom fault needs --extension JAR.";
    }

    /**
     * The current names of the faults in a comma-separated list, or those of the {@link #standard} faults if it is blank.
     *
     * @throws Problem if a name is unknown
     */
    public static List<String> named(String names) {
        if (names.isBlank()) {
            return standard().stream().map(FaultDescriptor::name).toList();
        }
        var catalog = load();
        var found = Stream.of(names.split(","))
                .map(String::strip)
                .filter(name -> !name.equalsIgnoreCase(REMOVED))
                .map(name -> catalog.find(name.toLowerCase(Locale.ROOT))
                        .orElseGet(() -> catalog.get(name))
                        .name())
                .toList();
        if (found.isEmpty()) {
            throw new Problem(
                    "the fault " + REMOVED + " is not available: nodes that run in containers share the host's clock",
                    "To skew the clock of a pod, use skew-pod-clock.");
        }
        return found;
    }

    /**
     * Applies a step of the journal, unless it belongs to an earlier testbed of the same name.
     *
     * @throws Problem if the extension is not on the class path
     */
    public static void rollBack(Undo.CustomRollback step, Testbed testbed, Supplier<FaultCatalog> catalog) {
        if (!step.cluster().equals(testbed.cluster().uid())) {
            return;
        }
        var custom = ExtensionFault.registered(catalog.get(), step.fault())
                .orElseThrow(() -> new Problem(
                        "its rollback needs the extension " + step.origin() + ": run ./chaos --extension JAR heal",
                        "The journal keeps the entry until then."));
        ExtensionFault.call(custom, () -> {
            custom.rollBack(new TestbedAccess(testbed, true), step.plan());
            return null;
        });
    }

    /** A name without its target: {@code freeze-pod} for {@code freeze-pod[web]}. */
    public static String kind(String name) {
        return name.replaceFirst("\\[.*", "");
    }

    /** Replaces an alias: {@code packet-loss[web]} for {@code loss[web]}. */
    public static String currentName(String name) {
        var kind = kind(name);
        return builtIn(kind)
                        .or(() -> load().find(kind))
                        .map(FaultDescriptor::name)
                        .orElse(kind)
                + name.substring(kind.length());
    }

    /**
     * The name in histories and baselines, which keep the first release's spelling: {@code loss[web]} for {@code pod-packet-loss[web]}.
     * A number in brackets is the turn of an experiment, which the user named.
     */
    public static String storedName(String name) {
        return currentName(name)
                .replaceFirst("^pod-(?=(latency|packet-loss)\\[(?!\\d+]))", "")
                .replaceFirst("^packet-loss(?=\\[|$)", "loss");
    }
}
