package aeterna.chaos.wiring;

import aeterna.chaos.format.RunOption;
import aeterna.chaos.format.RunOptions;
import aeterna.chaos.gate.Baseline;
import aeterna.chaos.gate.GatePolicy;
import aeterna.chaos.gate.SlowdownTolerance;
import aeterna.chaos.model.Problem;
import aeterna.chaos.release.ReferenceRequest;
import aeterna.chaos.report.RoundsFile;
import aeterna.chaos.report.RunDirectory;
import aeterna.chaos.session.Home;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * The options of the gate, from the command line or from properties. A file or a tolerance demands a baseline that matches the run.
 *
 * @param baseline the file that the user named
 * @param noBaseline whether to check only the promises, even if the default baseline matches
 */
public record GateRequest(Optional<Path> baseline, SlowdownTolerance tolerance, boolean noBaseline) {
    /** The baseline that is used unless another is named. */
    public static Path defaultBaseline(Path home) {
        return Home.ofResults(home).resolve("reports/baseline.json");
    }

    public static GateRequest of(RunOptions options) {
        return new GateRequest(
                namedBaseline(options),
                SlowdownTolerance.parse(options.text(RunOption.MARGIN), options.text(RunOption.MAX_SLOWDOWN)),
                options.isOn(RunOption.NO_BASELINE));
    }

    public static Optional<Path> namedBaseline(RunOptions options) {
        return options.given(RunOption.BASELINE).filter(name -> !name.isEmpty()).map(Path::of);
    }

    /** Whether any option is set, which implies the gate. */
    public boolean isGiven() {
        return noBaseline || requiresBaseline();
    }

    private boolean requiresBaseline() {
        return baseline.isPresent() || !tolerance.equals(SlowdownTolerance.DEFAULT);
    }

    /** The policy of a run; empty unless the gate is switched on or implied. */
    public Optional<GatePolicy> policyIf(boolean gated, Optional<ReferenceRequest> against, Path home) {
        if (against.isPresent()) {
            return Optional.of(against(against.get().source()));
        }
        return gated || isGiven() ? Optional.of(policy(home)) : Optional.empty();
    }

    /** The policy for a stored run, which may have its own reference. */
    public GatePolicy policy(Path home, RunDirectory run) {
        return RoundsFile.read(run)
                .reference()
                .map(reference -> against(reference.name()))
                .orElseGet(() -> policy(home));
    }

    private GatePolicy against(String reference) {
        if (baseline.isPresent()) {
            throw new Problem(
                    "--baseline cannot be used for a run that is measured against " + reference,
                    "Omit --baseline. The reference takes its place.");
        }
        return new GatePolicy(Optional.empty(), false, tolerance).against(reference, List.of());
    }

    /** Reads the baseline, and throws a {@link Problem} if it is invalid, or requested and missing. */
    public GatePolicy policy(Path home) {
        if (noBaseline && requiresBaseline()) {
            throw new Problem(
                    "--no-baseline cannot be combined with --baseline, --margin or --max-slowdown",
                    "Omit one of the options.");
        }
        var file = baseline.orElseGet(() -> defaultBaseline(home));
        var found = noBaseline
                ? Optional.<Baseline>empty()
                : baseline.isPresent() ? Baseline.read(file) : Baseline.readOwn(file);
        if (found.isEmpty() && requiresBaseline()) {
            throw new Problem(
                    "there is no baseline " + file,
                    "Record one with ./chaos baseline after a run with --trials 5. To check only the promises, omit"
                            + " --baseline, --margin and --max-slowdown.");
        }
        return new GatePolicy(found, requiresBaseline(), tolerance);
    }
}
