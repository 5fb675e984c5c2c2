package aeterna.chaos.fault.catalog;

import aeterna.chaos.cluster.Testbed;
import aeterna.chaos.extension.Key;
import aeterna.chaos.extension.ValueType;
import aeterna.chaos.fault.Fault;
import aeterna.chaos.fault.HeldFault;
import aeterna.chaos.fault.change.ChangeSource;
import aeterna.chaos.fault.change.CommandChange;
import aeterna.chaos.fault.change.HelmRelease;
import aeterna.chaos.fault.change.HelmUpgrade;
import aeterna.chaos.fault.change.ImageChange;
import aeterna.chaos.fault.change.ObjectBackup;
import aeterna.chaos.fault.change.ReleaseChange;
import aeterna.chaos.fault.change.TestbedShell;
import aeterna.chaos.fault.parts.TargetResolver;
import aeterna.chaos.fault.spec.FaultForm;
import aeterna.chaos.model.Undo;
import aeterna.chaos.process.SystemPrograms;
import java.nio.file.Path;
import java.time.Duration;
import java.util.function.BiFunction;

/** The descriptors of the faults that change the stack. */
public final class ChangeFaults {
    private static final String CHANGED = "objects differ from their backup, and their workloads have rolled out";
    private static final Duration HOOKS = Duration.ofMinutes(2);
    private static final ValueType<String> TEXT = ValueType.text().where(text -> !text.isBlank(), "Specify a value.");
    private static final ValueType<String> REFERENCE =
            ValueType.text().where(text -> text.matches("[\\w./:@-]+"), "Specify an image, such as nginx:1.29.4.");

    private static final Key<String> MANIFESTS =
            Key.required("manifests", TEXT, "A file, directory, kustomization or URL.");
    private static final Key<String> CHART = Key.required("helm", TEXT, "The chart, as under `deploy`.");
    private static final Key<String> VERSION = Key.optional("version", ValueType.quantity(), "Its version.");
    private static final Key<String> IMAGE = Key.required("image", REFERENCE, "The new image.");
    private static final Key<String> CONTAINER =
            Key.optional("container", TEXT, "The container, if the pods have several.");
    private static final Key<String> COMMAND = Key.required("command", TEXT, "A shell command.");
    private static final Key<String> WITNESS = Key.optional(
            "witness", TEXT, "A command that exits with 0 while the change is in effect, and otherwise with 1.");
    private static final Key<String> UNDO =
            Key.optional("undo", TEXT, "An idempotent command that reverses the change.");
    private static final Key<Duration> TIMEOUT = Key.optional(
                    "timeout", ValueType.duration(), "The limit of a command or hook.")
            .withDefault(HOOKS.toMinutes() + "m");

    static final FaultDescriptor APPLY = BuiltInFault.fault(
            "apply",
            FaultForm.NONE,
            "Applies manifests.",
            CHANGED,
            args -> new ChangeFault(
                    "apply " + args.get(MANIFESTS),
                    HOOKS,
                    (testbed, random) -> new ReleaseChange(testbed.cluster(), source(args), HOOKS)),
            MANIFESTS);

    static final FaultDescriptor UPGRADE_CHART = BuiltInFault.fault(
            "upgrade-chart",
            FaultForm.NONE,
            "Upgrades a release to another chart or other values, with Helm.",
            "the release has a new revision, objects differ, and their workloads have rolled out",
            ChangeFaults::upgrade,
            CHART,
            Key.optional("repo", TEXT, "Its repository."),
            VERSION,
            Key.optional("plainHttp", ValueType.flag(), "Whether its registry has no TLS."),
            Key.optional("values", ValueType.listOf(TEXT), "Values files."),
            Key.optional("set", ValueType.listOf(TEXT), "Values as `KEY=VALUE`."),
            Key.optional("release", TEXT, "The release, if `deploy` has several."),
            Key.optional("namespace", TEXT, "The release's namespace."),
            TIMEOUT);

    static final FaultDescriptor UPGRADE_IMAGE = BuiltInFault.fault(
            "upgrade-image",
            FaultForm.WORKLOAD,
            "Sets the image of a workload, like `kubectl set image`.",
            CHANGED,
            ChangeFaults::image,
            IMAGE,
            CONTAINER);

    static final FaultDescriptor RUN = BuiltInFault.fault(
            "run",
            FaultForm.NONE,
            "Runs a command on this machine, with the testbed's kubeconfig.",
            CHANGED + "; the witness command",
            ChangeFaults::command,
            COMMAND,
            WITNESS,
            UNDO,
            TIMEOUT,
            Key.optional("images", ValueType.listOf(REFERENCE), "The images that the command introduces."));

    private ChangeFaults() {}

    /** An upgrade that a built-in stack prepares itself, given the limit of each hook. */
    public static HeldFault helmUpgrade(String words, BiFunction<Testbed, Duration, HelmUpgrade> upgrade) {
        return new ChangeFault(words, HOOKS, (testbed, random) -> upgrade.apply(testbed, HOOKS));
    }

    public static void rollBack(Undo.RestoreObjects step, Testbed testbed) {
        new ObjectBackup(testbed.cluster(), step.tag()).restore();
    }

    /** Runs the command, unless it belongs to an earlier testbed of the same name. */
    public static void rollBack(Undo.UndoCommand step, Testbed testbed) {
        if (step.cluster().equals(testbed.cluster().uid())) {
            new TestbedShell(testbed, Path.of(step.directory()), step.namespace(), step.timeout())
                    .run(step.command(), 0);
        }
    }

    /** Rolls the release back, unless it belongs to an earlier testbed of the same name. */
    public static void rollBack(Undo.RollBackRelease step, Testbed testbed) {
        if (step.cluster().equals(testbed.cluster().uid())) {
            var programs = new SystemPrograms(System.getenv().getOrDefault("PATH", ""));
            HelmUpgrade.rollBack(
                    new HelmRelease(programs, testbed, step.release(), step.namespace(), step.timeout(), step.waits()),
                    step.revision());
        }
    }

    private static ChangeSource source(FaultArguments args) {
        return args.builder.changes().apply(args.spec);
    }

    private static Fault upgrade(FaultArguments args) {
        return new ChangeFault(
                "upgrade to the chart " + args.get(CHART)
                        + args.find(VERSION).map(version -> " " + version).orElse(""),
                args.get(TIMEOUT),
                (testbed, random) -> source(args).upgrade().orElseThrow().apply(testbed, args.get(TIMEOUT)));
    }

    private static Fault image(FaultArguments args) {
        var target = args.target();
        return new ChangeFault("upgrade " + target + " to " + args.get(IMAGE), Duration.ZERO, (testbed, random) -> {
            var workload = ImageChange.workloadOf(
                    TargetResolver.pods(testbed, target, random).get(0));
            return new ImageChange(testbed.cluster(), source(args), workload, args.find(CONTAINER), args.get(IMAGE));
        });
    }

    private static Fault command(FaultArguments args) {
        if (args.find(WITNESS).isPresent() != args.find(UNDO).isPresent()) {
            throw new IllegalArgumentException("'witness' and 'undo' must be set together");
        }
        return new ChangeFault(
                "run `" + args.get(COMMAND).strip().replaceAll("\\s+", " ") + "`",
                args.get(TIMEOUT),
                (testbed, random) -> {
                    var source = source(args);
                    var shell = new TestbedShell(testbed, source.directory(), source.namespace(), args.get(TIMEOUT));
                    return new CommandChange(shell, args.get(COMMAND), args.find(WITNESS), args.find(UNDO));
                });
    }
}
