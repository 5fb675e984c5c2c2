package aeterna.chaos.draft;

import aeterna.chaos.custom.deploy.StackWorkloads;
import aeterna.chaos.format.Shell;
import aeterna.chaos.manifest.KubeObjects;
import aeterna.chaos.model.Words;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What a draft says about the default faults, which run by name.
 *
 * @param file the draft's path
 */
record DraftDefaultFaults(StackWorkloads workloads, String file) {

    /** The {@code plannedEvents} section; nothing if no target is replicated. */
    List<String> plannedEvents(List<DraftTarget> targets, DraftFaults faults) {
        var names = targets.stream()
                .filter(faults::isReplicated)
                .flatMap(target ->
                        Stream.of(DraftEvent.ROLLOUT, DraftEvent.STOP).flatMap(event -> name(event, target).stream()))
                .distinct()
                .collect(Collectors.toCollection(ArrayList::new));
        if (!targets.isEmpty() && faults.allAreReplicated()) {
            names.addAll(List.of("evict-node", "drain-node", "drain-zone", "upgrade-nodes"));
        }
        return names.isEmpty()
                ? List.of()
                : List.of(
                        "plannedEvents:  # replicated pods should lose almost no request, also if you run these faults by name",
                        "  faults: " + StackDraft.list(names),
                        "  promises: " + DraftExperiment.DraftLimit.PLANNED.mapping());
    }

    /** The experiments that the draft leaves out: each kind with its command, and those without a default fault with their entry. */
    List<String> gaps(List<DraftExperiment> leftOut, DraftNames names) {
        var byEvent = new LinkedHashMap<DraftEvent, List<DraftTarget>>();
        var entries = new ArrayList<String>();
        var taken = new HashSet<String>();
        for (var one : leftOut) {
            if (name(one.event(), one.target()).isPresent()) {
                ManifestIndex.append(byEvent, one.event(), one.target());
            } else {
                entries.add(one.event().phrase() + " of " + one.target().name() + ". Add to experiments: "
                        + one.oneLine(
                                names.unique(one.event().prefix(), one.target().name(), taken)));
            }
        }
        return Stream.concat(
                        byEvent.entrySet().stream().map(same -> gap(same.getKey(), same.getValue())), entries.stream())
                .toList();
    }

    private String gap(DraftEvent event, List<DraftTarget> targets) {
        return event.phrase() + " of "
                + Words.first(
                        DraftGaps.MOST_NAMES,
                        targets.stream().map(DraftTarget::name).toList())
                + ". Run: ./chaos run --stack " + Shell.quote(file) + " "
                + targets.stream()
                        .flatMap(target -> name(event, target).stream())
                        .distinct()
                        .map(Shell::quote)
                        .collect(Collectors.joining(" "));
    }

    /** The default fault that comes closest; empty if there is none, as for another namespace. */
    private Optional<String> name(DraftEvent event, DraftTarget target) {
        if (target.isLeader() && event == DraftEvent.CRASH) {
            return Optional.of("kill-leader[" + target.name() + "]");
        }
        if (target.isLeader() && event == DraftEvent.NODE_FAILURE) {
            return Optional.of("freeze-leaders-node[" + target.name() + "]");
        }
        return target.owner()
                .filter(any -> target.otherNamespace().isEmpty())
                .map(KubeObjects::name)
                .filter(owner -> switch (event) {
                    case CRASH, STOP ->
                        isWorkload(owner) || workloads.customResources().contains(owner);
                    case ROLLOUT -> isWorkload(owner);
                    case IN_FLIGHT, STANDBY_FAILURE -> false;
                    case DRAIN, EVICTION, NODE_FAILURE, ZONE_FAILURE ->
                        workloads.controllers().contains(owner)
                                || workloads.customResources().contains(owner);
                })
                .map(owner -> event.fault() + "[" + owner + "]");
    }

    private boolean isWorkload(String name) {
        return workloads.controllers().contains(name) || workloads.daemonSets().contains(name);
    }
}
