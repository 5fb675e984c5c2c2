package aeterna.chaos.cluster.existing;

import aeterna.chaos.cluster.existing.Scope.Removal;
import aeterna.chaos.cluster.state.Eviction;
import aeterna.chaos.cluster.state.NodeStatus;
import aeterna.chaos.cluster.state.PodStatus;
import aeterna.chaos.cluster.state.Rollout;
import aeterna.chaos.format.Shell;
import aeterna.chaos.model.Mark;
import aeterna.chaos.model.Problem;
import aeterna.chaos.model.Words;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** The read-only preconditions for injecting faults into an existing cluster. All failures are reported together. */
public final class Conditions {
    private static final String ASK = "Ask the cluster owner to apply the manifest that `./chaos rbac` prints.";

    /** Extracts the API server's message from fabric8's exception text. */
    private static final Pattern SERVER_MESSAGE =
            Pattern.compile("^Failure executing: .*? Message: (.*?)\\. Received status: .*$");

    private final ExistingClusterApi api;
    private final Scope scope;
    private final TargetPolicy rules;
    private final Map<String, Supplier<Condition>> checks = new LinkedHashMap<>();

    public Conditions(ExistingClusterApi api, Scope scope) {
        this.api = api;
        this.scope = scope;
        rules = new TargetPolicy(api, scope.namespace());
        checks.put("allowed", this::allowed);
        checks.put("permissions", this::rights);
        if (scope.removals().stream().anyMatch(Removal::byChaosMesh)) {
            checks.put("Chaos Mesh", this::chaosMesh);
        }
        checks.put("client namespace", this::ownNamespace);
        checks.put("targets", this::victims);
        checks.put("admission", this::admission);
        checks.put("steady", this::steady);
        checks.put("other runs", this::otherRuns);
    }

    /** Checks every precondition, or only the first if the API server is unreachable. */
    public List<Condition> look() {
        var seen = new ArrayList<>(List.of(look("server", this::server)));
        if (seen.get(0).met()) {
            checks.forEach((subject, check) -> seen.add(look(subject, check)));
        }
        return seen;
    }

    /** Throws a {@link Problem} that lists all unmet preconditions. */
    public void require() {
        var unmet = look().stream().filter(one -> !one.met()).toList();
        if (!unmet.isEmpty()) {
            throw new Problem(
                    "the cluster of the context " + api.context()
                            + " does not meet the preconditions, so no fault is injected:\n"
                            + unmet.stream().map(one -> "  " + one).collect(Collectors.joining("\n")),
                    "To check again, run `./chaos doctor` with the same --context and --stack.");
        }
    }

    private static Condition look(String subject, Supplier<Condition> check) {
        try {
            return check.get();
        } catch (Problem problem) {
            return Condition.unmet(subject, problem.getMessage(), problem.remedy());
        } catch (RuntimeException refused) {
            return Condition.unmet(
                    subject,
                    "cannot be checked: "
                            + SERVER_MESSAGE.matcher(Words.of(refused)).replaceFirst("$1"),
                    ASK);
        }
    }

    private Condition server() {
        return Condition.met(
                "server",
                api.context() + " is " + api.access().server()
                        + api.access().user().map(user -> ", as " + user).orElse(""));
    }

    private Condition allowed() {
        rules.requireAllowed();
        return Condition.met("allowed", "faults may target pods in the namespace " + scope.namespace());
    }

    private Condition rights() {
        var needed = Permissions.of(scope);
        var lacking = needed.stream().filter(one -> !api.access().permits(one)).toList();
        return lacking.isEmpty()
                ? Condition.met("permissions", "all " + needed.size() + " required permissions are granted")
                : Condition.unmet(
                        "permissions",
                        "not allowed to "
                                + lacking.stream().map(Object::toString).collect(Collectors.joining(", ")),
                        ASK);
    }

    private Condition chaosMesh() {
        var mesh = new ChaosMesh(api);
        if (!mesh.installed()) {
            return Condition.unmet(
                    "Chaos Mesh",
                    "not installed, but the selected faults require it",
                    "Ask the cluster owner to install it, or select other faults.");
        }
        var left = mesh.left();
        return left.isEmpty()
                ? Condition.met("Chaos Mesh", "installed")
                : Condition.unmet("Chaos Mesh", "an earlier run left " + String.join(", ", left), mesh.cure(left));
    }

    private Condition ownNamespace() {
        return api.access().labels(Mark.NAMESPACE).isPresent()
                ? Condition.met("client namespace", Mark.NAMESPACE + " exists")
                : Condition.unmet("client namespace", "the namespace " + Mark.NAMESPACE + " does not exist", ASK);
    }

    private Condition victims() {
        var victims = replaceable();
        return victims.isEmpty()
                ? Condition.unmet(
                        "targets",
                        "the namespace " + scope.namespace() + " has no Ready pod that a controller would replace",
                        "Faults target only pods of controllers such as Deployments and StatefulSets.")
                : Condition.met(
                        "targets",
                        victims.size() + " pods of "
                                + victims.stream()
                                        .map(PodStatus::controller)
                                        .distinct()
                                        .count() + " workloads; at most one pod or a third of each workload at a time");
    }

    private List<PodStatus> replaceable() {
        return pods().stream()
                .filter(PodStatus::isReschedulable)
                .filter(PodStatus::ready)
                .toList();
    }

    private List<PodStatus> pods() {
        return api.cluster().pods(scope.namespace(), Map.of()).stream()
                .filter(pod -> !pod.terminating() && !pod.phase().equals("Succeeded"))
                .toList();
    }

    /** A server-side dry run, which exercises admission webhooks and policies. */
    private Condition admission() {
        var objections = new ArrayList<String>();
        replaceable().stream().findFirst().ifPresent(pod -> {
            if (scope.removals().contains(Removal.KILL)) {
                api.access()
                        .refusesDeletion(pod.namespace(), pod.name(), pod.uid())
                        .ifPresent(why -> objections.add("deleting " + pod.id() + " is refused: " + why));
            }
            if (scope.removals().contains(Removal.EVICT)) {
                var answer = api.cluster().dryRunEvict(pod.namespace(), pod.name(), pod.uid());
                if (answer.answer() == Eviction.Decision.NEVER) {
                    objections.add("evicting " + pod.id() + " is refused: " + answer.why());
                }
            }
            objections.addAll(toChaosMesh(pod));
        });
        return objections.isEmpty()
                ? Condition.met("admission", "the cluster would accept it (dry run)")
                : Condition.unmet(
                        "admission",
                        String.join("; ", objections),
                        "Grant the user the permission, or contact the owner of the admission policy.");
    }

    /** Dry-runs the Chaos Mesh objects. A missing installation is a separate precondition. */
    private List<String> toChaosMesh(PodStatus pod) {
        var removals = scope.removals().stream().filter(Removal::byChaosMesh).toList();
        if (removals.isEmpty() || !new ChaosMesh(api).installed()) {
            return List.of();
        }
        return removals.stream()
                .sorted()
                .flatMap(removal -> api.cluster().dryRunErrors(MeshObject.example(removal, pod)).stream()
                        .map(refusal ->
                                "a " + removal.kind() + " for " + removal.inWords() + " is refused: " + refusal.said()))
                .toList();
    }

    private Condition steady() {
        var unsteady = new ArrayList<String>();
        api.cluster().rollouts(scope.namespace()).stream()
                .filter(rollout -> !rollout.complete())
                .map(Rollout::toString)
                .forEach(unsteady::add);
        var used = pods().stream().map(PodStatus::node).collect(Collectors.toSet());
        api.cluster().nodes().stream()
                .filter(node -> used.contains(node.name()) && (node.cordoned() || !node.ready()))
                .map(NodeStatus::name)
                .map(node -> "its node " + node + " is being drained or not Ready")
                .forEach(unsteady::add);
        return unsteady.isEmpty()
                ? Condition.met("steady", "all workloads are fully available, and none of their nodes is being drained")
                : Condition.unmet("steady", String.join("; ", unsteady), "Wait until the workloads are steady.");
    }

    private Condition otherRuns() {
        var runs = api.access().runs(Mark.NAMESPACE);
        return runs.isEmpty()
                ? Condition.met("other runs", "none")
                : Condition.unmet(
                        "other runs",
                        "found " + String.join(", ", runs),
                        "Wait for that run to finish, or remove its leftovers with `./chaos heal --context "
                                + Shell.quote(api.context()) + "`.");
    }
}
