package aeterna.chaos.audit.kubernetes.controllers;

import aeterna.chaos.audit.Findings;
import aeterna.chaos.audit.Manifests;
import aeterna.chaos.audit.Rule;
import aeterna.chaos.audit.Severity;
import aeterna.chaos.manifest.KubeObjects;
import aeterna.chaos.yaml.Yaml;
import java.util.stream.Stream;

/** The rules for Jobs and CronJobs. */
public final class JobRules {
    private JobRules() {}

    /** A CronJob without activeDeadlineSeconds. */
    public static final Rule CRON_JOB_WITHOUT_DEADLINE = new Rule(
            "job-without-limit",
            Severity.WARNING,
            "A run that hangs, for example on a lost connection, blocks all later runs or piles up with them.",
            "Set spec.jobTemplate.spec.activeDeadlineSeconds above the duration of the longest run.",
            "https://kubernetes.io/docs/concepts/workloads/controllers/job/#job-termination-and-cleanup",
            "BackupRestoreScenario",
            Rule.forKind("CronJob", JobRules::cronJobWithoutDeadline));

    private static void cronJobWithoutDeadline(Yaml job, Manifests manifests, Findings findings) {
        var policy = job.textAt("spec", "concurrencyPolicy").orElse("Allow");
        if (!policy.equals("Replace")
                && !job.has("spec", "jobTemplate", "spec", "activeDeadlineSeconds")
                && !job.has("spec", "jobTemplate", "spec", "template", "spec", "activeDeadlineSeconds")) {
            findings.at(
                    job.atOrSelf("spec", "jobTemplate"),
                    KubeObjects.id(job),
                    policy.equals("Forbid")
                            ? "a run has no time limit, and no later run starts while it hangs"
                            : "a run has no time limit, so runs that hang pile up");
        }
    }

    /** A CronJob with a starting deadline below 10 seconds. */
    public static final Rule SHORT_STARTING_DEADLINE = new Rule(
            "job-misses-start",
            Severity.WARNING,
            "Runs can be skipped without an error, especially when the control plane is busy.",
            "Set startingDeadlineSeconds to 60 or more.",
            "https://kubernetes.io/docs/concepts/workloads/controllers/cron-jobs/#job-creation",
            "BackupRestoreScenario",
            Rule.forKind("CronJob", JobRules::shortStartingDeadline));

    private static void shortStartingDeadline(Yaml job, Manifests manifests, Findings findings) {
        job.numberAt("spec", "startingDeadlineSeconds")
                .filter(seconds -> seconds < 10)
                .ifPresent(seconds -> findings.at(
                        job.at("spec", "startingDeadlineSeconds").orElseThrow(),
                        KubeObjects.id(job),
                        "a run must start within " + seconds + " s, and the CronJob controller can take 10 s",
                        "spec: {startingDeadlineSeconds: 300}"));
    }

    /** A Job with backoffLimit: 0 and no pod failure policy. */
    public static final Rule JOB_WITHOUT_RETRIES = new Rule(
            "job-gives-up",
            Severity.INFO,
            "A node drain or node failure fails the Job permanently, although another node could run it.",
            "Allow retries with backoffLimit, or add a podFailurePolicy that ignores the condition DisruptionTarget.",
            "https://kubernetes.io/docs/concepts/workloads/controllers/job/#pod-backoff-failure-policy",
            "BackupRestoreScenario",
            JobRules::jobWithoutRetries);

    private static void jobWithoutRetries(Manifests manifests, Findings findings) {
        Stream.concat(manifests.ofKind("Job").stream(), manifests.ofKind("CronJob").stream())
                .forEach(job -> job.atOrSelf("spec", "jobTemplate")
                        .at("spec")
                        .filter(spec -> !spec.has("podFailurePolicy"))
                        .flatMap(spec -> spec.matching("0", "backoffLimit"))
                        .ifPresent(limit ->
                                findings.at(limit, KubeObjects.id(job), "the Job fails when its first pod is lost")));
    }
}
