package aeterna.chaos.wiring;

import aeterna.chaos.aeterna.Api;
import aeterna.chaos.aeterna.PartialStack;
import aeterna.chaos.cluster.TestbedRequest;
import aeterna.chaos.fault.FaultKind;
import aeterna.chaos.image.ImageMode;
import aeterna.chaos.stack.RealFlavours;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Optional;

/**
 * What a run of scenarios is asked for: made once by {@code ./chaos run} from its options, by JUnit's front door from
 * {@code -Dchaos.…} properties or by a program, and handed over as it is.
 *
 * @param home the project's folder
 * @param images where images come from
 * @param faults what is tried when the catalogue of faults is run in place of scenarios
 * @param planned how long each of the scenarios usually takes; empty when that is not known
 * @param shard the part of the selection to carry out; empty for all of it
 */
public record RunRequest(
        Path home,
        TestbedRequest testbed,
        ImageMode images,
        StackRequest stack,
        TrialRequest trials,
        ReportRequest report,
        List<FaultKind> faults,
        List<Duration> planned,
        Optional<ShardRequest> shard) {
    public RunRequest {
        faults = List.copyOf(faults);
        planned = List.copyOf(planned);
    }

    /** One for the whole selection. */
    public RunRequest(
            Path home,
            TestbedRequest testbed,
            ImageMode images,
            StackRequest stack,
            TrialRequest trials,
            ReportRequest report,
            List<FaultKind> faults,
            List<Duration> planned) {
        this(home, testbed, images, stack, trials, report, faults, planned, Optional.empty());
    }

    /** The same for one shard of the selection. */
    public RunRequest in(ShardRequest part) {
        var own = planned.isEmpty() ? planned : part.planned();
        return new RunRequest(home, testbed, images, stack, trials, report, faults, own, Optional.of(part));
    }

    /** The same run with only those components of Aeterna's stack and their dependencies; a custom stack is always deployed whole. */
    public RunRequest using(Collection<String> components) {
        if (stack.own().isPresent()) {
            return this;
        }
        var profile = stack.profile();
        var api = RealFlavours.read(home.resolve("stack")).get(Api.ID);
        var leftOut = PartialStack.leftOut(components, profile, stack.flavours().asksForUpstream(api, images, profile));
        return new RunRequest(
                home, testbed, images, stack.with(profile.without(leftOut)), trials, report, faults, planned, shard);
    }
}
