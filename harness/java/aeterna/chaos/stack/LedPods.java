package aeterna.chaos.stack;

import aeterna.chaos.cluster.PodStatus;
import aeterna.chaos.model.FailureMode;
import aeterna.chaos.model.Floor;
import aeterna.chaos.model.Problem;
import aeterna.chaos.model.Target;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Pods of which one leads and the others follow.
 *
 * @param follower how a message calls one of the others, such as {@code standby of PostgreSQL}
 * @param leading finds the one that leads now, or throws a {@link Problem} saying why none does
 */
public record LedPods(Selection pods, String follower, Supplier<PodStatus> leading) {
    /** The one that leads. */
    public Target leader(String words, Function<FailureMode, Optional<Floor>> floor) {
        return Selection.target(words, chance -> List.of(leading.get()), floor);
    }

    /** One of the others, chosen by chance. */
    public Target anyFollower(String words, Function<FailureMode, Optional<Floor>> floor) {
        return Selection.target(
                words,
                chance -> {
                    var following = following();
                    return List.of(following.get(chance.nextInt(following.size())));
                },
                floor);
    }

    /** All of the others. */
    public Target followers(String words, Function<FailureMode, Optional<Floor>> floor) {
        return Selection.target(words, chance -> following(), floor);
    }

    private List<PodStatus> following() {
        var leader = leading.get().name();
        var following =
                pods.alive().stream().filter(pod -> !pod.name().equals(leader)).toList();
        if (following.isEmpty()) {
            throw new Problem("no " + follower + " is Ready", "Check the pods with `./chaos status`.");
        }
        return following;
    }
}
