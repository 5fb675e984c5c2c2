package aeterna.chaos.wiring;

import aeterna.chaos.aeterna.AeternaStack;
import aeterna.chaos.cluster.Testbed;
import aeterna.chaos.model.Image;
import aeterna.chaos.model.Progress;
import aeterna.chaos.model.Topology;
import aeterna.chaos.plan.FlawList;
import aeterna.chaos.plan.StackPlan;
import aeterna.chaos.stack.Profile;
import aeterna.chaos.time.Timekeeper;
import java.util.Map;
import java.util.Optional;

/**
 * The methods of {@link Harness} that work only with Aeterna's stack.
 *
 * @deprecated use the {@link StackPlan} from {@link Harness#plan(StackRequest)}
 */
@Deprecated
public interface AeternaHarness {
    /** See {@link Harness#plan(FlavourChoice, Optional)}. */
    StackPlan plan(FlavourChoice flavours, Optional<OwnRequest> own);

    /** @deprecated use {@link StackPlan#on} */
    @Deprecated
    default AeternaStack stack(Testbed testbed, Profile profile, Map<String, Image> images, Timekeeper clock) {
        return (AeternaStack) plan(FlavourChoice.none(), Optional.empty()).on(testbed, profile, images, clock);
    }

    /** @deprecated use {@link StackPlan#ensureImages} */
    @Deprecated
    default Map<String, Image> ensureStack(Profile profile, FlavourChoice flavours, Progress progress) {
        return plan(flavours, Optional.empty()).ensureImages(profile, progress);
    }

    /** @deprecated use {@link StackPlan#manifestFindings} */
    @Deprecated
    default FlawList audit(Profile profile, FlavourChoice flavours, Topology topology) {
        return plan(flavours, Optional.empty())
                .manifestFindings(profile, topology)
                .orElseThrow();
    }
}
