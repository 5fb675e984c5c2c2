package aeterna.chaos.report;

import aeterna.chaos.model.Problem;
import aeterna.chaos.model.Setting;
import java.nio.file.Path;

/** The directory of one run, named after it. A run writes {@link #history()} and the evidence; the other files are derived from them. */
public record RunDirectory(Path path) {
    public String name() {
        return path.getFileName().toString();
    }

    /** The refusal of {@code --resume}. The reason continues a sentence after "because". */
    public Problem notResumable(String because) {
        return new Problem(
                "the run " + name() + " cannot be resumed, because " + because, "Omit --resume to start a new run.");
    }

    /** The same with another way out. */
    public Problem notResumable(String because, String remedy) {
        return new Problem(notResumable(because).getMessage(), remedy + ", or omit --resume to start a new run.");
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
        return path.resolve("evidence").resolve(fileName(name));
    }

    /** What {@code --try-fix} did, with one directory for each BROKEN experiment. */
    public Path fixTrials() {
        return path.resolve("try-fix");
    }

    static String fileName(String name) {
        return name.replaceAll("[^A-Za-z0-9._-]|^\\.+", "_");
    }

    /** What a shard was to run, and whether it finished; only shards have it. */
    public Path shard() {
        return path.resolve("shard.json");
    }

    /** What a shard of a search found; only such shards have it. */
    public Path searchShard() {
        return path.resolve("search-shard.json");
    }

    /** What a merged run was made of, and what it lacks; only merged runs have it. */
    public Path merge() {
        return path.resolve("merge.json");
    }

    /** The history and the evidence of the version that {@code --against} named. */
    public RunDirectory reference() {
        return new RunDirectory(path.resolve("reference"));
    }

    public Path summary() {
        return path.resolve("summary.json");
    }

    /** For a CI job's page or a pull request. */
    public Path markdown() {
        return path.resolve("summary.md");
    }

    public Path page() {
        return path.resolve("report.html");
    }

    public Path junit() {
        return path.resolve("junit.xml");
    }

    public Path metrics() {
        return path.resolve("metrics.prom");
    }

    public Path allure() {
        return path.resolve("allure-results");
    }
}
