package aeterna.chaos.audit.cause;

import aeterna.chaos.audit.Audit;
import aeterna.chaos.audit.Manifests;
import aeterna.chaos.audit.PlacedIssue;
import aeterna.chaos.audit.rules.AuditRules;
import aeterna.chaos.manifest.VersionPair;
import aeterna.chaos.model.AbsentReads;
import aeterna.chaos.model.BlastRadius;
import aeterna.chaos.model.Diagnostic;
import aeterna.chaos.model.Entry;
import aeterna.chaos.model.History;
import aeterna.chaos.model.Hold;
import aeterna.chaos.model.Injected;
import aeterna.chaos.model.Phase;
import aeterna.chaos.model.PodOwners;
import aeterna.chaos.model.PodState.PodStep;
import aeterna.chaos.model.RunEvent;
import aeterna.chaos.model.StepEvent;
import aeterna.chaos.model.Topology;
import aeterna.chaos.model.Undo;
import aeterna.chaos.model.Words;
import aeterna.chaos.model.Zone;
import aeterna.chaos.yaml.Yaml;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A history and the manifests, arranged by workload. */
final class Facts {
    /** A timeline's events have whole seconds, and a watch reports a change a little late. */
    static final long BLUR = 2 * Spans.SECOND;

    private static final Set<Class<? extends Undo>> SILENCING_NODES =
            Set.of(Undo.PowerOn.class, Undo.Thaw.class, Undo.Reconnect.class, Undo.ClearTraffic.class);

    final History history;
    final AbsentReads absent;
    final Manifests manifests;
    final String namespace;
    final long fault;

    /** When the observation ended. */
    final long end;

    /** While the fault was in place; empty for a one-shot fault. */
    final Spans held;

    final List<PodSet> workloads;

    /** The Jobs, which are not among the workloads. */
    final List<PodSet> jobs;

    final RequestPods requestPods;

    /** When the rollback of a change began; never for other faults. */
    final long rollback;

    /** The settings in which the manifests before and after a change differ. */
    final List<ChangedSetting> changes;

    /** The injections after the first, in order. */
    final List<Entry.Injecting> laterFaults;

    private final Optional<VersionPair> versions;
    private final Injected injected;

    /** @param objects those of the later version, if there are two */
    Facts(History history, List<Yaml> objects, Optional<VersionPair> versions, Topology topology) {
        this.history = history;
        this.versions = versions;
        absent = AbsentReads.of(history);
        changes = versions.map(ChangedSettings::of).orElse(List.of());
        manifests = Manifests.of(objects, topology);
        var injection = history.injection().orElseThrow();
        injected = injection.planned();
        fault = injection.at();
        laterFaults = Stream.concat(
                        history.all(RunEvent.ActedAgain.class)
                                .flatMap(again ->
                                        again
                                                .planned()
                                                .map(planned -> new Entry.Injecting(again.at(), planned))
                                                .stream()),
                        history.all(StepEvent.StepBegan.class)
                                .skip(1)
                                .map(step -> new Entry.Injecting(step.at(), step.planned())))
                .sorted(Comparator.comparingLong(Entry::at))
                .toList();
        rollback = isChange() ? history.removalBegan().orElse(Spans.NEVER) : Spans.NEVER;
        end = history.began(Phase.READ_BACK).orElseGet(history::lastTimestamp);
        held = history.began().hold().kind() == Hold.Kind.ONE_SHOT
                ? Spans.NONE
                : Spans.of(fault, history.healedAt().orElse(end));
        namespace = history.first(Entry.PodSeen.class)
                .map(pod -> pod.pod().substring(0, pod.pod().indexOf('/')))
                .orElse("");
        var states =
                everywhere(Diagnostic.PodStateSeen.class).collect(Collectors.groupingBy(Diagnostic.PodStateSeen::uid));
        var pods = new TreeMap<String, List<PodLife>>();
        var ofJobs = new TreeMap<String, List<PodLife>>();
        everywhere(Entry.PodSeen.class)
                .filter(pod -> pod.at() <= end)
                .collect(Collectors.groupingBy(Entry.PodSeen::uid, LinkedHashMap::new, Collectors.toList()))
                .forEach((uid, seen) -> (seen.get(0).owner().startsWith("Job/") ? ofJobs : pods)
                        .computeIfAbsent(
                                PodOwners.workload(
                                        seen.get(0).pod(), seen.get(0).owner()),
                                any -> new ArrayList<>())
                        .add(new PodLife(seen, states.getOrDefault(uid, List.of()), fault)));
        workloads = pods.entrySet().stream()
                .map(one -> {
                    var name = one.getKey().replaceFirst(".*/", "");
                    var written = manifests
                            .podControllersNamed(name, one.getValue().get(0).namespace())
                            .filter(found -> !found.isJob());
                    return new PodSet(name, one.getValue(), written.findFirst());
                })
                .toList();
        jobs = ofJobs.entrySet().stream()
                .map(one -> new PodSet(one.getKey().replaceFirst(".*/", ""), one.getValue(), Optional.empty()))
                .toList();
        requestPods = new RequestPods(history, workloads);
    }

    /** Whether no client or caller had used that pod before the fault, although other pods of its workload were used. */
    boolean wasUnused(PodLife pod) {
        return history.first(Diagnostic.PodsUnused.class)
                .filter(unused -> unused.pods().contains(pod.id()))
                .isPresent();
    }

    /** Whether the fault deployed another version. */
    boolean isChange() {
        return history.isUpgrade() || undoneBy(Undo.RestoreObjects.class);
    }

    boolean isChanged(PodSet workload) {
        return changes.stream().anyMatch(change -> change.isOf(workload));
    }

    /** Whether the change also did something that {@link #changes} do not show. */
    boolean changesMore() {
        return versions.filter(VersionPair::runsTasks).isPresent();
    }

    /** The observed namespaces, the main one first. */
    Stream<String> namespaces() {
        return Stream.concat(
                        Stream.of(namespace),
                        history.all(Diagnostic.InNamespace.class).map(Diagnostic.InNamespace::namespace))
                .distinct();
    }

    <T extends Entry> Stream<T> in(String where, Class<T> kind) {
        var others = history.all(Diagnostic.InNamespace.class)
                .filter(one -> one.namespace().equals(where));
        return where.equals(namespace)
                ? history.all(kind)
                : others.map(Diagnostic.InNamespace::seen)
                        .filter(kind::isInstance)
                        .map(kind::cast);
    }

    private <T extends Entry> Stream<T> everywhere(Class<T> kind) {
        return namespaces().flatMap(where -> in(where, kind));
    }

    /** Whether the fault hit a pod that nothing observed, which may be the real cause. */
    boolean hitUnobserved() {
        var observed = workloads.stream()
                .flatMap(one -> one.pods().stream())
                .map(PodLife::id)
                .collect(Collectors.toSet());
        return !hitNodes() && !observed.containsAll(injected.hit().pods());
    }

    /** The workload with this name, with or without its namespace. */
    Optional<PodSet> workload(String name) {
        return workloads.stream()
                .filter(one -> one.id().equals(name) || one.id().equals(namespace + "/" + name))
                .findFirst();
    }

    boolean isHit(PodLife pod) {
        return !pod.isNew() && (injected.hit().pods().contains(pod.id()) || onHitNode(pod));
    }

    boolean onHitNode(PodLife pod) {
        return hitNode(pod.node());
    }

    boolean hitNodes() {
        return !injected.hit().nodes().isEmpty();
    }

    boolean hitNode(String name) {
        return injected.hit().nodes().contains(name);
    }

    List<PodSet> hit() {
        return workloads.stream()
                .filter(one -> one.pods().stream().anyMatch(this::isHit))
                .toList();
    }

    /** Whether the fault's rollback has such a step, which tells what the fault did. */
    boolean undoneBy(Class<? extends Undo> step) {
        return injected.undo().stream().anyMatch(step::isInstance);
    }

    /** Whether the fault evicted pods through the Eviction API. */
    boolean evicted(PodLife pod) {
        return (undoneBy(Undo.Uncordon.class) && onHitNode(pod))
                || pod.last(PodStep.TERMINATING)
                        .filter(state -> state.message().startsWith("EvictionByEvictionAPI"))
                        .isPresent();
    }

    /** The fault's targets, those of later steps included. */
    Injected injected() {
        return injected;
    }

    /** When the fault began that silenced a pod. Of a sequence's first fault, the history says only that it did the rest. */
    long silencedAt(PodLife pod) {
        Predicate<Injected> silences = one -> one.undo().stream()
                .anyMatch(step -> (step instanceof Undo.ThawPods || step instanceof Undo.RestorePods)
                        ? one.hit().pods().contains(pod.id())
                        : one.hit().nodes().contains(pod.node()) && SILENCING_NODES.contains(step.getClass()));
        var first = history.first(StepEvent.StepBegan.class).map(StepEvent.StepBegan::planned);
        return laterFaults.stream()
                .filter(later ->
                        silences.test(later.planned()) && first.filter(silences).isEmpty())
                .mapToLong(Entry::at)
                .findFirst()
                .orElse(fault);
    }

    /** Whether the pod's node stopped or was cut off. An earlier fault may have removed the pod by then. */
    boolean lostItsNode(PodLife pod) {
        return !pod.isNew()
                && onHitNode(pod)
                && pod.deleted() >= silencedAt(pod)
                && (undoneBy(Undo.PowerOn.class)
                        || undoneBy(Undo.Thaw.class)
                        || undoneBy(Undo.Reconnect.class)
                        || (undoneBy(Undo.ClearTraffic.class)
                                && !pod.in(PodStep.UNREACHABLE).and(held).isEmpty()));
    }

    boolean isFrozen(PodLife pod) {
        return isHit(pod) && undoneBy(Undo.ThawPods.class) && !isDisabled(pod);
    }

    /** Whether the fault itself keeps the pod's containers from starting. */
    boolean isDisabled(PodLife pod) {
        return isHit(pod) && undoneBy(Undo.RestorePods.class);
    }

    /** While the fault kept the pod from running, whatever its status said. A restart ends a freeze. */
    Spans silenced(PodLife pod) {
        if (history.scheduled()) {
            return Spans.NONE;
        }
        if (isFrozen(pod)) {
            return held.and(Spans.of(
                    silencedAt(pod), pod.restarts().stream().findFirst().orElse(end)));
        }
        return lostItsNode(pod) || isDisabled(pod) ? held.since(silencedAt(pod)) : Spans.NONE;
    }

    /** While the pod was Ready and could run. */
    Spans working(PodLife pod) {
        return pod.ready().without(silenced(pod));
    }

    /** While the workload had fewer working pods than before the fault. */
    Spans reduced(PodSet workload) {
        return Spans.fewerThan(
                        workload.before().size(),
                        workload.pods().stream().map(this::working).toList())
                .and(Spans.of(fault, end));
    }

    /** The events with that reason about a pod, since the fault. The kubelet drops events, so a missing one proves nothing. */
    Stream<Diagnostic.EventSeen> events(PodLife pod, String reason) {
        return events(pod.namespace(), reason)
                .filter(event -> event.subject().equals("Pod/" + pod.name())
                        && event.at() >= pod.created() - BLUR
                        && event.at() <= pod.deleted());
    }

    Stream<Diagnostic.EventSeen> events(String where, String reason) {
        return in(where, Diagnostic.EventSeen.class)
                .filter(event -> event.reason().equals(reason) && event.at() >= fault - BLUR);
    }

    /** What a workload has logged since the fault, and not before it. */
    List<Diagnostic.LogLine> log(PodSet workload) {
        return workload.pods().stream().flatMap(this::log).toList();
    }

    Stream<Diagnostic.LogLine> log(PodLife pod) {
        return history.all(Diagnostic.NewLogLines.class)
                .filter(lines -> lines.pod().equals(pod.id()))
                .flatMap(lines -> lines.lines().stream())
                .filter(line -> line.last() >= pod.created() && line.first() <= pod.deleted());
    }

    /** When a pod's network was inspected, in order. */
    Stream<Diagnostic.PortsSeen> ports(PodLife pod) {
        return history.all(Diagnostic.PortsSeen.class).filter(seen -> seen.uid().equals(pod.uid()));
    }

    /** The containers of a workload's pods that ran after the experiment. */
    Stream<Diagnostic.ContainerSeen> containers(PodSet workload) {
        return history.all(Diagnostic.ContainerSeen.class)
                .filter(seen ->
                        workload.pods().stream().anyMatch(pod -> pod.uid().equals(seen.uid())));
    }

    /** The audit's first finding of one of these rules for a workload. */
    Optional<PlacedIssue> audit(PodSet workload, String... rules) {
        return workload.written()
                .map(manifests::definition)
                .flatMap(subject -> audit(rules)
                        .filter(found -> found.subject().equals(subject))
                        .findFirst());
    }

    Stream<PlacedIssue> audit(String... rules) {
        return new Audit(AuditRules.all().stream()
                        .filter(rule -> List.of(rules).contains(rule.about().id()))
                        .toList())
                .of(manifests).stream();
    }

    /** The zone of a pod's node; empty if it is not known. */
    Optional<Zone> zone(PodLife pod) {
        return manifests.topology().nodes().stream()
                .filter(node -> node.name().equals(pod.node()))
                .flatMap(node -> node.zone().stream())
                .findFirst();
    }

    /** The nodes of a blast radius, or else its pods. */
    String names(BlastRadius hit) {
        var names = hit.nodes().isEmpty()
                ? hit.pods().stream()
                        .map(id -> id.startsWith(namespace + "/") ? id.substring(namespace.length() + 1) : id)
                        .toList()
                : List.copyOf(hit.nodes());
        var kind = hit.nodes().isEmpty() ? "the pod" : "the node";
        return names.isEmpty() ? "the stack" : kind + (names.size() == 1 ? " " : "s ") + Words.first(5, names);
    }
}
