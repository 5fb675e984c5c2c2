package aeterna.chaos.audit;

import aeterna.chaos.manifest.PodController;
import aeterna.chaos.model.Issue;
import aeterna.chaos.yaml.Yaml;
import aeterna.chaos.yaml.YamlText;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Collects the findings of one rule. The methods that return {@code Findings} give a view that adds to the same list. */
public final class Findings {
    private final About about;
    private final Manifests manifests;
    private final List<PlacedIssue> found;
    private final Optional<PodController> workload;
    private final String remark;
    private final boolean independent;

    Findings(About about, Manifests manifests) {
        this(about, manifests, new ArrayList<>(), Optional.empty(), "", false);
    }

    private Findings(
            About about,
            Manifests manifests,
            List<PlacedIssue> found,
            Optional<PodController> workload,
            String remark,
            boolean independent) {
        this.about = about;
        this.manifests = manifests;
        this.found = found;
        this.workload = workload;
        this.remark = remark;
        this.independent = independent;
    }

    /** For findings that affect this workload, wherever they are located. See {@link Causes}. */
    public Findings of(PodController pods) {
        return new Findings(about, manifests, found, Optional.of(pods), remark, independent);
    }

    /** For findings that depend on this workload's replica count. They are notes if the count is not certain. */
    public Findings counting(PodController pods) {
        return of(pods).unless(pods.replicasDoubt());
    }

    /** Lowers the severity if the condition holds. */
    public Findings atMost(Severity severity, boolean condition) {
        return condition && severity.compareTo(about.severity()) > 0 ? with(severity, about.fix(), remark) : this;
    }

    /** If there is a reason to doubt the findings, they are notes that give the reason. */
    public Findings unless(Optional<String> doubt) {
        return doubt.map(reason -> with(Severity.INFO, about.fix(), " (not certain: " + reason + ")"))
                .orElse(this);
    }

    /** For findings that depend on the number of nodes or zones. They are not errors if these numbers are only assumed. */
    public Findings onTopology(boolean condition) {
        var topology = manifests.topology();
        return condition && manifests.isTopologyAssumed() && remark.isEmpty()
                ? with(
                                about.severity(),
                                about.fix(),
                                " (assuming " + topology.workers().size() + " nodes in "
                                        + topology.zones().size() + " zones; see --topology)")
                        .atMost(Severity.WARNING, true)
                : this;
    }

    /** Replaces the rule's general advice if the condition holds. */
    public Findings advising(String fix, boolean condition) {
        return condition ? with(about.severity(), fix, remark) : this;
    }

    /** For findings that remain when their usual {@link Causes} are fixed. No other finding hides them. */
    public Findings independent(boolean condition) {
        return new Findings(about, manifests, found, workload, remark, condition);
    }

    /** For findings in software that the rule's own texts and scenario do not describe. */
    public Findings describing(String harm, String fix, String source) {
        return with(new About(about.id(), about.severity(), harm, fix, source, Optional.empty()), remark);
    }

    private Findings with(Severity severity, String fix, String text) {
        return with(new About(about.id(), severity, about.harm(), fix, about.source(), about.scenario()), text);
    }

    private Findings with(About other, String text) {
        return new Findings(other, manifests, found, workload, text, independent);
    }

    /**
     * Reports a finding.
     *
     * @param place the wrong value, or the object that lacks a value; its line is shown
     * @param object the affected object, such as {@code Deployment/api}. Profiles and baselines refer to it, so
     *     it contains no line numbers
     * @param what what was found, in one line without a full stop
     */
    public void at(Yaml place, String object, String what) {
        at(place, object, what, Optional.empty());
    }

    /**
     * Reports a finding with a patch. The patch must not cause a finding of the same or a higher severity.
     *
     * @param patch YAML: a strategic merge patch of the object that contains the place, such as {@code "spec: {replicas: 3}"}, or a
     *     complete missing object that starts with {@code apiVersion}. Users' names go through {@link YamlText}
     */
    public void at(Yaml place, String object, String what, String patch) {
        at(place, object, what, Optional.of(patch));
    }

    /** Reports a finding with a patch, if there is a safe one. */
    public void at(Yaml place, String object, String what, Optional<String> patch) {
        var enclosing = manifests.enclosingObject(place);
        var isNewObject = patch.filter(text -> text.stripLeading().startsWith("apiVersion:"))
                .isPresent();
        // A patch fits neither an object that an operator or a chart creates, nor a custom resource with unknown
        // fields.
        var isEditable = enclosing
                        .filter(target -> !target.isGenerated() && !place.isGenerated())
                        .isPresent()
                && workload.filter(PodController::isCustom).isEmpty();
        var offered = patch.filter(text -> remark.isEmpty() && (isNewObject || isEditable));
        var subject = workload.map(manifests::definition).or(() -> enclosing).orElse(place);
        found.add(new PlacedIssue(
                about,
                new Issue(about.kind(), object, what + remark),
                place,
                offered,
                enclosing.filter(target -> offered.isPresent() && !isNewObject),
                subject,
                independent));
    }

    /** All findings, in the order in which they were reported. */
    List<PlacedIssue> all() {
        return List.copyOf(found);
    }
}
