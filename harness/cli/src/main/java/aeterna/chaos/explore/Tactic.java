package aeterna.chaos.explore;

import aeterna.chaos.fault.catalog.FaultDescriptor.Effect;
import aeterna.chaos.fault.spec.EventSpec;
import aeterna.chaos.fault.spec.EventWait;
import aeterna.chaos.fault.spec.TargetSpec.TargetRole;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Predicate;

/** A way to aim faults at the state of a replicated store. In a group without a known leader, any pod takes both roles. */
enum Tactic {
    /** The leader is cut off from its followers, takes writes alone, and then stops until another pod leads. */
    UNREPLICATED_WRITES(12),
    /** The leader restarts, perhaps before anyone has noticed. */
    LEADER_CRASH(8),
    /** The leader keeps running while it is cut off, until another pod leads too. */
    SPLIT(6),
    /** A follower falls behind, and the leader fails before it has caught up. */
    LAGGING_FOLLOWER(4),
    /** The leader is cut off, and is killed with the writes that only it has. */
    UNREPLICATED_CRASH(3),
    /** A leader fails as soon as it has taken over. */
    DOUBLE_FAILOVER(3),
    /** The leader fails while a restarted follower recovers its state. */
    INTERRUPTED_TRANSFER(3),
    /** The leader fails as soon as a restarted follower claims to be Ready. */
    FRESH_FOLLOWER(2),
    /** Any one fault, for long enough that the stack reacts. */
    SINGLE(4);

    private static final int ALONE = 4;
    private static final int BEHIND = 8;

    /** Without a known leader, nothing shows an election, so a fault must outlast a usual one. */
    private static final int UNSEEN_ELECTION = 20;

    private static final int LONGEST_FAILOVER = 45;

    private final int weight;

    Tactic(int weight) {
        this.weight = weight;
    }

    /** How early and how often it is chosen. */
    int weight() {
        return weight;
    }

    /** Every way to carry it out with the moves of one group. */
    List<List<TimedMove>> variants(List<Move> moves, int episode) {
        var steps = new TacticSteps(episode);
        var leader = single(moves, TargetRole.FOLLOWERS);
        var follower = single(moves, TargetRole.LEADER);
        var cuts = only(leader, move -> move.fault().form().twoSided());
        var stops = only(leader, move -> move.effect() == Effect.STOPS);
        var kills = only(leader, move -> move.effect() == Effect.KILLS);
        var failures = only(leader, move -> move.effect() != Effect.IMPAIRS);
        var restarts = only(follower, move -> move.effect() == Effect.KILLS);
        Predicate<Move> separates = move -> move.nodes() == 0
                && (move.effect() == Effect.STOPS || move.fault().form().twoSided());
        return switch (this) {
            case UNREPLICATED_WRITES -> pairs(cuts, stops, steps::cutThenFail);
            case UNREPLICATED_CRASH -> pairs(cuts, kills, steps::cutThenFail);
            case LEADER_CRASH -> each(kills, move -> steps.fixed(move, 0, EventWait.NONE));
            case SPLIT -> each(cuts, move -> steps.untilFailover(move, 0));
            case LAGGING_FOLLOWER ->
                pairs(
                        only(follower, separates),
                        failures,
                        (lag, fail) -> steps.thenFail(steps.fixed(lag, 0, EventWait.NONE), fail));
            case DOUBLE_FAILOVER ->
                pairs(
                        only(leader, separates),
                        failures,
                        (stop, fail) -> steps.thenFail(steps.untilFailover(stop, 0), fail));
            case INTERRUPTED_TRANSFER ->
                pairs(restarts, failures, (kill, fail) -> steps.onEvent(kill, EventSpec.EventType.SYNCING, fail));
            case FRESH_FOLLOWER ->
                pairs(restarts, failures, (kill, fail) -> steps.onEvent(kill, EventSpec.EventType.REJOINED, fail));
            case SINGLE -> each(moves, move -> steps.fixed(move, 0, EventWait.NONE));
        };
    }

    /** The moves that aim at one pod of a stateful group, except those at that role. */
    private static List<Move> single(List<Move> moves, TargetRole except) {
        return only(
                moves,
                move -> move.role().isPresent()
                        && move.group().filter(Moves::stateful).isPresent()
                        && move.fault().targets().get(0).role() != except);
    }

    private static List<Move> only(List<Move> moves, Predicate<Move> which) {
        return moves.stream().filter(which).toList();
    }

    private static List<List<TimedMove>> each(List<Move> moves, Function<Move, TimedMove> step) {
        return moves.stream().map(step).map(List::of).toList();
    }

    private static List<List<TimedMove>> pairs(
            List<Move> first, List<Move> second, BiFunction<Move, Move, List<TimedMove>> steps) {
        return first.stream()
                .flatMap(one -> second.stream().map(other -> steps.apply(one, other)))
                .toList();
    }

    private record TacticSteps(int episode) {
        List<TimedMove> cutThenFail(Move cut, Move fail) {
            var second = untilFailover(fail, ALONE);
            return List.of(untilFailover(cut, 0), new TimedMove(fail, ALONE, second.seconds(), true, second.part()));
        }

        List<TimedMove> thenFail(TimedMove first, Move fail) {
            var second = untilFailover(fail, 0);
            return List.of(first, new TimedMove(fail, first.seconds(), second.seconds(), false, second.part()));
        }

        List<TimedMove> onEvent(Move kill, EventSpec.EventType event, Move fail) {
            var after =
                    new EventWait(List.of(event.of(kill.group().orElseThrow().members())), EventWait.USUAL);
            return List.of(fixed(kill, 0, EventWait.NONE), fixed(fail, 1, after));
        }

        TimedMove fixed(Move move, int at, EventWait after) {
            var part = new EpisodePart(episode, true, after, EventWait.NONE);
            return new TimedMove(move, at, move.lasting(BEHIND), false, Optional.of(part));
        }

        /** All such steps of an episode end together, whenever they start. */
        TimedMove untilFailover(Move move, int at) {
            if (move.effect() == Effect.KILLS) {
                return fixed(move, at, EventWait.NONE);
            }
            var group = move.group().orElseThrow();
            var event = group.hasLeader() ? EventSpec.EventType.NEW_LEADER.of(group.members()) : EventSpec.SERVED;
            var until = new EventWait(
                    List.of(event), Duration.ofSeconds(LONGEST_FAILOVER).minusSeconds(at));
            var end = ALONE + (group.hasLeader() ? BEHIND : UNSEEN_ELECTION);
            return new TimedMove(
                    move, at, end - at, false, Optional.of(new EpisodePart(episode, true, EventWait.NONE, until)));
        }
    }
}
