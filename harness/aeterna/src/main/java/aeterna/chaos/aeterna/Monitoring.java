package aeterna.chaos.aeterna;

import static org.apiguardian.api.API.Status.INTERNAL;
import static org.apiguardian.api.API.Status.STABLE;

import aeterna.chaos.aeterna.observe.HasIssues;
import aeterna.chaos.aeterna.observe.HasMetrics;
import aeterna.chaos.client.AlertRule;
import aeterna.chaos.client.Alertmanager;
import aeterna.chaos.client.Endpoint;
import aeterna.chaos.client.Prometheus;
import aeterna.chaos.client.ScrapeTarget;
import aeterna.chaos.cluster.Cluster;
import aeterna.chaos.cluster.state.NodeStatus;
import aeterna.chaos.cluster.state.PodStatus;
import aeterna.chaos.model.Evidence;
import aeterna.chaos.model.Issue;
import aeterna.chaos.model.SteadyCheck;
import aeterna.chaos.model.SteadyCheck.Look;
import aeterna.chaos.stack.Component;
import aeterna.chaos.stack.ComponentSpec;
import aeterna.chaos.stack.ExpectedIssues;
import aeterna.chaos.stack.HasEvidence;
import aeterna.chaos.stack.HasSteadyChecks;
import aeterna.chaos.stack.Profile;
import aeterna.chaos.stack.Selection;
import aeterna.chaos.stack.StackContext;
import java.nio.file.Files;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apiguardian.api.API;

/** Prometheus, its alerting rules and Alertmanager. They run on the control plane, so faults on zones and workers do not affect them. */
@API(status = STABLE)
public final class Monitoring implements Component, HasSteadyChecks, HasIssues, HasEvidence {
    /** The component id, as used in {@code @Uses} and in profiles. */
    public static final String ID = "monitoring";

    private static final int PROMETHEUS = 30909;
    private static final int ALERTMANAGER = 30910;

    static final ComponentSpec SPEC = ComponentSpec.of(
                    ID, Monitoring::new, "prometheus", "alertmanager", "kube-state-metrics", "discovery")
            .nodePorts(PROMETHEUS, ALERTMANAGER)
            .keepingImages();

    /** The jobs that have one static target. */
    private static final List<String> SINGLE = List.of("alertmanager", "kube-state-metrics", "prometheus");

    private static final List<String> PER_NODE = List.of("kubelet", "kubelet-resource");

    /** The length of a scenario, with a margin. Older alerts may belong to another run. */
    private static final Duration RECENTLY = Duration.ofMinutes(15);

    private final Cluster cluster;
    private final String namespace;
    private final Prometheus prometheus;
    private final Alertmanager alertmanager;
    private final ExpectedIssues known;
    private final Map<String, Map<String, String>> perPod;

    /** Created by the stack. */
    @API(status = INTERNAL)
    public Monitoring(StackContext context) {
        this(
                context.cluster(),
                context.namespace(),
                new Prometheus(context.http(PROMETHEUS)),
                new Alertmanager(context.http(ALERTMANAGER)),
                context.known(),
                context.earlier().stream()
                        .filter(HasMetrics.class::isInstance)
                        .collect(Collectors.toMap(
                                Component::id, component -> ((HasMetrics) component).metricsLabels())));
    }

    /** @param perPod the pod labels of each job that scrapes every pod */
    Monitoring(
            Cluster cluster,
            String namespace,
            Prometheus prometheus,
            Alertmanager alertmanager,
            ExpectedIssues known,
            Map<String, Map<String, String>> perPod) {
        this.perPod = new TreeMap<>(perPod);
        this.known = known;
        this.cluster = cluster;
        this.namespace = namespace;
        this.prometheus = prometheus;
        this.alertmanager = alertmanager;
    }

    @Override
    public String id() {
        return ID;
    }

    @Override
    public List<String> controllers() {
        return List.of("aeterna-prometheus", "aeterna-alertmanager", "aeterna-kube-state-metrics");
    }

    @Override
    public List<Endpoint> endpoints() {
        return List.of();
    }

    /** A client for the Prometheus API. */
    public Prometheus prometheus() {
        return prometheus;
    }

    /** A client for the Alertmanager API. */
    public Alertmanager alertmanager() {
        return alertmanager;
    }

    @Override
    public List<SteadyCheck> steady(Profile profile) {
        return checks(SteadyCheck.named(ID + ": every target is up", this::targets));
    }

    /** A new pod is scraped up to 25 s after it is Ready, and only scenarios about alerts need to wait for that. */
    @Override
    @API(status = INTERNAL)
    public List<SteadyCheck> usable(Profile profile) {
        return checks(SteadyCheck.named(
                ID + ": every job is scraped", () -> unknown(unwatchedJobs(), "every job has a target that is up")));
    }

    private List<SteadyCheck> checks(SteadyCheck scraping) {
        return List.of(
                scraping,
                SteadyCheck.named(ID + ": every rule can fire", this::rules),
                SteadyCheck.named(ID + ": Prometheus is connected to Alertmanager", this::alertsTaken),
                SteadyCheck.named(ID + ": no alert is firing", () -> unknown(firing(), "no alert is firing")));
    }

    /** Every target that should be scraped is scraped, and answers. */
    private Look targets() {
        var found = prometheus.targets();
        return unknown(unwatched(found), found.size() + " targets are scraped");
    }

    /** One pod that answers shows that the job for its kind of pods works. */
    private List<Issue> unwatchedJobs() {
        var found = prometheus.targets();
        var working = found.stream()
                .filter(ScrapeTarget::up)
                .map(ScrapeTarget::job)
                .filter(perPod::containsKey)
                .collect(Collectors.toSet());
        return unwatched(found).stream()
                .filter(issue -> !working.contains(issue.object()))
                .toList();
    }

    private List<Issue> unwatched(List<ScrapeTarget> found) {
        var missing = new ArrayList<Issue>();
        SINGLE.forEach(job -> expect(job, found, "job", List.of(job), missing));
        var nodes = cluster.nodes().stream().map(NodeStatus::name).toList();
        PER_NODE.forEach(job -> expect(job, found, "node", nodes, missing));
        perPod.forEach((job, labels) -> {
            var pods = new Selection(cluster, namespace, labels)
                    .alive().stream().map(PodStatus::name).toList();
            expect(job, found, "pod", pods, missing);
        });
        return missing;
    }

    /** Passes when every finding is a known issue. */
    private Look unknown(List<Issue> found, String otherwise) {
        var news = found.stream()
                .filter(issue -> !known.has(issue))
                .map(Issue::what)
                .toList();
        return news.isEmpty()
                ? new Look(true, otherwise + (found.isEmpty() ? "" : ", " + found.size() + " known issues"))
                : new Look(false, String.join("; ", news));
    }

    @Override
    @API(status = INTERNAL)
    public List<Issue> flaws() {
        var issues = new ArrayList<>(firstPerObject(unwatchedJobs().stream()));
        issues.addAll(neverFiring(prometheus.rules()));
        issues.addAll(firing());
        return issues;
    }

    private static void expect(
            String job, List<ScrapeTarget> found, String label, List<String> wanted, List<Issue> missing) {
        var ofJob = found.stream().filter(target -> target.job().equals(job)).toList();
        if (wanted.isEmpty()) {
            missing.add(unwatched(job, "there is no target for the job " + job));
        }
        for (var name : wanted) {
            if (ofJob.stream().noneMatch(target -> target.label(label).equals(name))) {
                missing.add(unwatched(job, job + " " + name + " is not scraped"));
            }
        }
        // Stale targets fail the check, as missing ones do.
        ofJob.stream()
                .filter(target -> !target.up())
                .forEach(target -> missing.add(unwatched(
                        job,
                        job + " " + target.label(label) + " is down"
                                + (target.error().isEmpty() ? "" : " (" + target.error() + ")"))));
    }

    private static Issue unwatched(String job, String what) {
        return new Issue(Issue.Kind.NOT_WATCHED, job, what);
    }

    /** Passes when every rule evaluates without error and uses only exported metrics. Any other rule could never fire. */
    private Look rules() {
        var rules = prometheus.rules();
        if (rules.isEmpty()) {
            return new Look(false, "Prometheus has no alerting rules");
        }
        var unsound = rules.stream()
                .filter(rule -> !rule.health().equals("ok"))
                .map(rule ->
                        rule.name() + " was not evaluated: " + (rule.error().isEmpty() ? "not yet" : rule.error()))
                .toList();
        return unsound.isEmpty()
                ? unknown(neverFiring(rules), rules.size() + " rules")
                : new Look(false, String.join("; ", unsound));
    }

    private List<Issue> neverFiring(List<AlertRule> rules) {
        var metrics =
                rules.stream().flatMap(rule -> rule.metrics().stream()).collect(Collectors.toCollection(TreeSet::new));
        var missing = prometheus.missing(metrics);
        return rules.stream()
                .filter(rule -> rule.metrics().stream().anyMatch(missing::contains))
                .map(rule -> new Issue(
                        Issue.Kind.ALERT_NEVER_FIRES,
                        rule.name(),
                        rule.name() + " uses "
                                + rule.metrics().stream()
                                        .filter(missing::contains)
                                        .collect(Collectors.joining(", "))
                                + ", which no target exports"))
                .toList();
    }

    private Look alertsTaken() {
        var known = prometheus.alertmanagers();
        return new Look(
                !known.isEmpty(),
                known.isEmpty() ? "Prometheus has discovered no Alertmanager" : String.join(", ", known));
    }

    private List<Issue> firing() {
        return firstPerObject(prometheus.firing().stream()
                .map(alert -> new Issue(Issue.Kind.ALERT_FIRES, alert.name(), alert.toString())));
    }

    private static List<Issue> firstPerObject(Stream<Issue> issues) {
        var first = new TreeMap<String, Issue>();
        issues.forEach(issue -> first.putIfAbsent(issue.object(), issue));
        return List.copyOf(first.values());
    }

    /** Which alerts were pending and fired lately, and what the rules are. */
    @Override
    @API(status = INTERNAL)
    public List<Evidence> evidence() {
        return List.of(Evidence.named("alerts", folder -> {
            var lines = new ArrayList<String>(prometheus.history(RECENTLY));
            lines.add("");
            prometheus.rules().stream().map(AlertRule::toString).forEach(lines::add);
            Files.write(folder.resolve("alerts.txt"), lines);
        }));
    }
}
