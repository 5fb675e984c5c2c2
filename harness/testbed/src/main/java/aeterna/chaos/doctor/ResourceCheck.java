package aeterna.chaos.doctor;

import aeterna.chaos.model.Problem;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;

/** Diagnoses memory, disk and CPUs. */
final class ResourceCheck {
    private static final double GIB = 1024.0 * 1024 * 1024;
    private static final int COMFORTABLE_DISK = 12;
    private static final int LEAST_DISK = 4;
    private static final int COMFORTABLE_MEMORY = 7;

    private ResourceCheck() {}

    static List<Diagnosis> ofEngine(EngineProbe engine) {
        try {
            return engine.resources()
                    .map(resources -> List.of(
                            resources.measured()
                                    ? disk("Docker disk", resources.disk().orElseThrow(), "")
                                    : Diagnosis.warning(
                                            "Docker disk",
                                            "not measured",
                                            "Run ./chaos images netops first. ./chaos up also measures it."),
                            enough(
                                    "memory",
                                    resources.memoryText(),
                                    resources.memory() >= COMFORTABLE_MEMORY,
                                    "up to " + COMFORTABLE_MEMORY + " GiB"),
                            enough(
                                    "CPUs",
                                    String.valueOf(resources.cpus()),
                                    resources.cpus() >= Headroom.LEAST_CPUS,
                                    Headroom.LEAST_CPUS + " CPUs")))
                    .orElse(List.of());
        } catch (Problem failed) {
            return List.of(Diagnosis.missing("containers", failed.getMessage(), failed.remedy()));
        }
    }

    private static Diagnosis enough(String subject, String seen, boolean enough, String needed) {
        return enough
                ? Diagnosis.ok(subject, seen + " in Docker")
                : Diagnosis.warning(
                        subject,
                        seen + " in Docker",
                        "A testbed with the stack needs " + needed + ". " + EngineProbe.ENLARGE);
    }

    static Diagnosis ofCache(Path folder) {
        Path there = folder.toAbsolutePath();
        while (!Files.exists(there)) {
            there = there.getParent();
        }
        try {
            return disk("cache disk", Files.getFileStore(there).getUsableSpace() / GIB, " (" + folder + ")");
        } catch (IOException unknown) {
            return Diagnosis.warning("cache disk", "cannot read the free space (" + there + ")", "Check the disk.");
        }
    }

    private static Diagnosis disk(String subject, double free, String where) {
        var seen = String.format(Locale.ROOT, "%.0f GiB free%s", free, where);
        var remedy = "The first image build needs " + COMFORTABLE_DISK + " GiB. Free some disk space.";
        return free >= COMFORTABLE_DISK
                ? Diagnosis.ok(subject, seen)
                : free >= LEAST_DISK
                        ? Diagnosis.warning(subject, seen, remedy)
                        : Diagnosis.missing(subject, seen, remedy);
    }
}
