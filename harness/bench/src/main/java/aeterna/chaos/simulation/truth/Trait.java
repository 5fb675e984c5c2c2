package aeterna.chaos.simulation.truth;

import java.util.Optional;

/** A promise of a world, or a behaviour of its service. Times are seconds since the first injection, unless stated otherwise. */
public sealed interface Trait {
    /** What remains of it in an attempt in which nothing goes wrong. */
    default Optional<Trait> withoutDefect() {
        return Optional.empty();
    }

    /** A part of the experiment's declaration. */
    sealed interface DeclaredTrait extends Trait {
        @Override
        default Optional<Trait> withoutDefect() {
            return Optional.of(this);
        }
    }

    /** Promises {@code recoveryTime} or {@code recoveryAfterHealing}. */
    record RecoveryLimit(double seconds, boolean afterHealing) implements DeclaredTrait {}

    /** Promises {@code errorRate}. */
    record ErrorRateLimit(double share) implements DeclaredTrait {}

    /** Promises {@code redundancyTime}. */
    record RedundancyLimit(double seconds) implements DeclaredTrait {}

    /** Promises {@code lossWindow}, or {@code noDataLoss} if zero. */
    record LossLimit(double seconds) implements DeclaredTrait {}

    /** Replaces the default timeout. */
    record ExplicitTimeout(double seconds) implements DeclaredTrait {}

    /** A second store that loses nothing, with a {@code lossWindow} that applies only to its client. */
    record CacheWithLossWindow(double seconds) implements DeclaredTrait {}

    /** A share of all requests is refused at random. */
    record BackgroundErrors(double share) implements Trait {}

    /** One request is refused. */
    record StrayError(double at) implements Trait {}

    /** A true outage. */
    record Disruption(Symptom symptom, ActivePeriod period, Victims victims, double share, boolean random)
            implements Trait {
        /** One that hits every request. */
        public Disruption(Symptom symptom, ActivePeriod period) {
            this(symptom, period, Victims.ALL, 1, false);
        }
    }

    /** What an outage does to a request. */
    enum Symptom {
        REFUSED,
        /** It is never answered. */
        DROPPED,
        /** It is answered when the outage ends. */
        BLOCKED,
        /** It is answered after one and a half times the latency limit. */
        SLOW,
        /** A read of a key gets "not found". Other requests are served. */
        NOT_FOUND
    }

    /** The requests that an outage can hit. Reused connections stay with the first replica. */
    enum Victims {
        ALL,
        READS,
        WRITES,
        NEW_CONNECTIONS,
        REUSED_CONNECTIONS,
        FIRST_REPLICA,
        LAST_REPLICA
    }

    /** The events from which the start and the end of a period count. */
    enum Anchor {
        INJECTION,
        INJECTION_TO_REMOVAL,
        REMOVAL
    }

    /**
     * When an outage is active.
     *
     * @param step the index of the step whose events it counts from
     * @param on if it flaps, the length of each part; otherwise 0
     * @param off the pause between two parts
     */
    record ActivePeriod(int step, Anchor anchor, double from, double until, double on, double off) {
        /** One without pauses. */
        public ActivePeriod(int step, Anchor anchor, double from, double until) {
            this(step, anchor, from, until, 0, 0);
        }
    }

    /** From the fault on, that share of the responses takes that long, which is within the client's latency limit. */
    record RaisedLatency(double latency, double until, double share) implements Trait {
        /** Of all responses. */
        public RaisedLatency(double latency, double until) {
            this(latency, until, 1);
        }
    }

    /** In that period, the reads of a built-in client return another key's record. */
    record WrongRecords(double from, double until) implements Trait {}

    /** Replaces the default time for which a read may miss a new key. */
    record AllowedLag(double seconds) implements DeclaredTrait {}

    /** An experiment without a defect runs first. The fault then deletes that share of its writes, from the oldest. */
    record EarlierWrites(double lost) implements Trait {
        @Override
        public Optional<Trait> withoutDefect() {
            return Optional.of(new EarlierWrites(0));
        }
    }

    /** From the fault on, the nodes wait for the host's CPUs for that share of the time. The world's outages include its effect. */
    record HostContention(double share, double until) implements Trait {
        /** A failover that it slowed down, as it would be on an idle host. Any other trait is unchanged. */
        Trait removedFrom(Trait trait) {
            if (trait instanceof Disruption outage
                    && outage.period().until() <= until
                    && outage.equals(failover(outage.symptom(), outage.period().until()))) {
                return failover(outage.symptom(), outage.period().until() * (1 - share));
            }
            return trait;
        }

        static Disruption failover(Symptom symptom, double seconds) {
            return new Disruption(symptom, new ActivePeriod(0, Anchor.INJECTION, 0, seconds));
        }
    }

    /** The clients saturate the host from their start, and the Ready pods wait for it for that share of the time. */
    record HostOverload(double share) implements Trait {
        /** The outage that an overload causes: after the fault, the remaining pods never catch up. */
        static Disruption backlog() {
            return HostContention.failover(Symptom.DROPPED, World.FOREVER);
        }
    }

    /** The host's contention or overload lasts only for that many attempts. */
    record PassingShortage(int attempts) implements Trait {}

    /** The health check fails from the fault until that long after the last injection or removal. */
    record Unhealthy(double seconds) implements Trait {}

    /** From the fault on, a write becomes visible that much later. */
    record VisibilityLag(double seconds) implements Trait {}

    /** Each injection that hits the service loses the writes of that many seconds before it. */
    record LostTail(double seconds) implements Trait {}

    /** The store mishandles the next writes that it processes. */
    record Corruption(WriteDamage damage, double from, int writes) implements Trait {}

    /** What happens to a write. */
    enum WriteDamage {
        LOST,
        DUPLICATED,
        STORED_BUT_REFUSED
    }

    /**
     * The fault replaces the last replicas with empty ones.
     *
     * @param refill how long it takes to copy the earlier writes, at an even pace; {@link World#FOREVER} if it copies none
     * @param ready whether it is Ready, and so behind the Service, before it has them all
     * @param replicas how many are replaced; more than one only if they are Ready
     */
    record EmptyReplica(double refill, boolean ready, int replicas) implements Trait {
        /** A single one. */
        public EmptyReplica(double refill, boolean ready) {
            this(refill, ready, 1);
        }
    }

    /** A second store: a queue or a log, with writers and a consumer. */
    record Broker(boolean log, int partitions) implements DeclaredTrait {}

    /** That many partitions of the {@link Broker} hold back messages that they get in a period, until it ends. */
    record QueueStall(StallType type, double from, double until, int partitions) implements Trait {}

    /** What a stalled partition holds back. */
    enum StallType {
        SILENT,
        /** All messages, but it releases one every five seconds. */
        TRICKLE,
        /** Only its first message. */
        ONE_MESSAGE
    }

    /** The harness cannot connect to single replicas. */
    record OnlyThroughService() implements DeclaredTrait {}

    /** After the fault, writes cannot be read back. */
    record UnreadableStore() implements Trait {}

    /** A custom check that runs at the end. */
    record Invariant(boolean violated) implements Trait {
        @Override
        public Optional<Trait> withoutDefect() {
            return Optional.of(new Invariant(false));
        }
    }

    /** A second store with a consistency promise. */
    record KeyStore(KeyGuarantee guarantee, KeyBehaviour behaviour) implements Trait {
        @Override
        public Optional<Trait> withoutDefect() {
            return Optional.of(new KeyStore(guarantee, KeyBehaviour.CORRECT));
        }
    }

    /** The promise about a {@link KeyStore}. */
    enum KeyGuarantee {
        LINEARIZABLE,
        STALE_AT_MOST_A_MINUTE,
        MONOTONIC_READS
    }

    /** What a {@link KeyStore} does after the fault. */
    enum KeyBehaviour {
        CORRECT,
        /** It loses every key when the clients stop, so only the final reads can show it. */
        LOSES_KEYS,
        FINAL_READS_FAIL,
        LAGS_20_SECONDS,
        /** One replica restarts, and has no data for five seconds. */
        EMPTY_WHILE_NOT_READY,
        EMPTY_WHILE_READY
    }

    /**
     * From that time on, the witness does not see the fault on its target.
     *
     * @param once whether only the first attempt is affected
     */
    record WitnessFailure(double at, boolean once) implements Trait {}
}
