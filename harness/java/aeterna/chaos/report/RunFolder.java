package aeterna.chaos.report;

import aeterna.chaos.model.Setting;
import java.nio.file.Path;

/**
 * The folder of one run. While scenarios run, {@link #history()} and the evidence are written; the
 * rest is computed from these.
 *
 * @param path its last name is the run's
 */
public record RunFolder(Path path) {
    /** The run's name. */
    public String name() {
        return path.getFileName().toString();
    }

    /** The histories of all its scenarios. */
    public Path history() {
        return path.resolve("history.jsonl");
    }

    /** The evidence of one attempt at one trial of a scenario. */
    public Path evidence(Setting setting) {
        var trial = setting.trial();
        var name = setting.scenario()
                + (trial.number() == 1 ? "" : ".trial-" + trial.number())
                + (trial.attempt() == 1 ? "" : ".attempt-" + trial.attempt());
        return path.resolve("evidence").resolve(name.replaceAll("[^A-Za-z0-9._-]|^\\.+", "_"));
    }

    /** What a shard was to run, and whether it finished; only shards have it. */
    public Path shard() {
        return path.resolve("shard.json");
    }

    /** What a merged run was made of, and what it lacks; only merged runs have it. */
    public Path merge() {
        return path.resolve("merge.json");
    }

    /** For other programs. */
    public Path summary() {
        return path.resolve("summary.json");
    }

    /** For a CI job's page or a pull request. */
    public Path markdown() {
        return path.resolve("summary.md");
    }

    /** For people. */
    public Path page() {
        return path.resolve("report.html");
    }

    /** For continuous integration. */
    public Path junit() {
        return path.resolve("junit.xml");
    }

    /** For Prometheus. */
    public Path metrics() {
        return path.resolve("metrics.prom");
    }

    /** For Allure. */
    public Path allure() {
        return path.resolve("allure-results");
    }
}
