package aeterna.chaos.wiring;

import aeterna.chaos.own.OwnStack;
import aeterna.chaos.own.StackFile;
import aeterna.chaos.stack.Profile;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * How the stack shall be deployed.
 *
 * @param profile how it is configured
 * @param flavours which components run upstream's software, as far as that is said one by one
 * @param steadyWithin how long it may take to become steady; more than zero
 * @param keep whether what was started stays for a look when it does not become steady
 * @param own another stack than Aeterna's
 */
public record StackRequest(
        Profile profile, FlavourChoice flavours, Duration steadyWithin, boolean keep, Optional<OwnRequest> own) {
    /** Aeterna's stack. */
    public StackRequest(Profile profile, FlavourChoice flavours, Duration steadyWithin, boolean keep) {
        this(profile, flavours, steadyWithin, keep, Optional.empty());
    }

    /** A stack of one's own, which has one way to be configured. */
    public static StackRequest own(Path file, List<String> losses, Duration steadyWithin, boolean keep) {
        var own = StackFile.read(file);
        return new StackRequest(
                OwnStack.profile(own),
                FlavourChoice.none(),
                steadyWithin,
                keep,
                Optional.of(new OwnRequest(own, losses)));
    }

    /** The same in a cluster that is not the harness's own. */
    public StackRequest in(OwnRequest.There cluster) {
        return new StackRequest(profile, flavours, steadyWithin, keep, own.map(one -> one.in(cluster)));
    }

    /** The same with another profile. */
    StackRequest with(Profile other) {
        return new StackRequest(other, flavours, steadyWithin, keep, own);
    }

    /** The profile unless told otherwise. */
    public static final String PROFILE = "recommended";

    /** How long a stack may take to become steady unless told otherwise: several times what it usually takes. */
    public static final String STEADY_WITHIN = "6m";
}
