package aeterna.chaos.check;

import aeterna.chaos.extension.ValueType;
import aeterna.chaos.model.Problem;
import aeterna.chaos.model.Promise;
import aeterna.chaos.yaml.Yaml;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.function.BiConsumer;
import java.util.function.Function;

/** Turns the values of the built-in keys into promises. Values with several parts stay YAML, so that an error names the part's line. */
final class PromiseKeys {
    private static final String PERCENTILE = "p[1-9][0-9]?([.][0-9]{1,3})?";
    private static final String BY_PERCENTILE = "'type': 'object', 'minProperties': 1, 'additionalProperties': false,"
            + " 'patternProperties': {'^" + PERCENTILE + "$': {'type': 'string'}";
    private static final String BY_CLIENT = "'minProperties': 1, 'additionalProperties': {'type': 'string'}";
    private static final String NO_WRITER = "List a client that writes under 'noDataLoss'.";

    static final ValueType<List<Yaml>> CLIENTS = ValueType.listOf(unparsed("name", "{'type': 'string'}"));
    static final ValueType<Yaml> STALENESS = unparsed("mapping", "{'type': 'object', " + BY_CLIENT + "}");
    static final ValueType<Yaml> COUNTS = unparsed(
            "mapping",
            "{'type': 'object', 'minProperties': 1, 'additionalProperties': {'type': 'integer', 'minimum': 0, 'maximum': 9999}}");
    static final ValueType<Yaml> LOSS_WINDOWS =
            unparsed("duration or mapping", "{'type': ['string', 'object'], " + BY_CLIENT + "}");
    static final ValueType<Yaml> PERCENTILES =
            unparsed("mapping", "{" + BY_PERCENTILE + ", '^(during|after)$': {" + BY_PERCENTILE + "}}}}");
    static final ValueType<Boolean> SWITCH = ValueType.custom("boolean", "{'type': 'boolean'}", value -> {
        if (!value.text().matches("(?i)true|yes|on|false|no|off")) {
            throw value.problem(
                    "'" + value.text() + "' is neither true nor false", "Write true, or false to turn the check off.");
        }
        return value.text().matches("(?i)true|yes|on");
    });

    private PromiseKeys() {}

    private static ValueType<Yaml> unparsed(String name, String schema) {
        return ValueType.custom(name, schema, value -> value);
    }

    static <T> BiConsumer<T, PromiseContext> adding(Function<T, Promise> promise) {
        return (value, context) -> context.add(promise.apply(value));
    }

    static void recoveryAfterHealing(Duration limit, PromiseContext context) {
        context.replace("recoveryTime");
        if (!context.hasFixedDuration()) {
            throw new Problem(
                    "'recoveryAfterHealing' needs a fault that is removed after a fixed time",
                    "Set 'duration' under 'fault'.");
        }
        context.add(Promises.servedAfterHealingWithin(limit));
    }

    /** The stack file adds the promise itself, because a client that writes in one experiment is checked in all. */
    static void noDataLoss(List<Yaml> clients, PromiseContext context) {
        clients.forEach(client -> ValueType.checkAt(client, () -> context.requireWritable(client.text())));
    }

    /** One window for all writers, or one for each named writer and no loss for the others. */
    static void lossWindow(Yaml value, PromiseContext context) {
        var writers = context.writers();
        requireEvidence("lossWindow", !writers.isEmpty(), NO_WRITER);
        context.replace("noDataLoss");
        if (!value.isMapping()) {
            context.add(Promises.lossWindowWithin(duration(value)));
            return;
        }
        var named = value.map();
        if (named.isEmpty()) {
            throw value.problem("'lossWindow' names no client", "Write it like {" + writers.get(0) + ": 1s}.");
        }
        named.forEach((client, window) -> {
            if (!writers.contains(client)) {
                throw value.key(client)
                        .problem(
                                "'" + client + "' is not listed under 'noDataLoss'",
                                "These clients are: " + String.join(", ", writers) + ".");
            }
            context.add(Promises.lossWindowWithin(duration(window), client));
        });
        if (!named.keySet().containsAll(writers)) {
            context.add(Promises.noAcknowledgedWriteLostExcept(List.copyOf(named.keySet())));
        }
    }

    static Promise errorRate(double share) {
        if (share >= 1) {
            throw new Problem("errorRate must be below 100%", "Use a lower limit, such as 1%.");
        }
        return Promises.errorRateAtMost(share);
    }

    static void latency(Yaml limits, PromiseContext context) {
        latencyIn(LatencyPeriod.THROUGHOUT, limits, context);
    }

    private static void latencyIn(LatencyPeriod period, Yaml limits, PromiseContext context) {
        if (!limits.isMapping() || limits.map().isEmpty()) {
            throw limits.problem("'latency' has no percentile", "Write one or more, such as {p99: 500ms}.");
        }
        limits.map().forEach((key, limit) -> {
            if (key.matches(PERCENTILE)) {
                var promise = Promises.latencyAtMost(Double.parseDouble(key.substring(1)), duration(limit), period);
                ValueType.checkAt(limit, () -> context.add(promise));
            } else if (period == LatencyPeriod.THROUGHOUT && key.matches("during|after")) {
                latencyIn(LatencyPeriod.valueOf(key.toUpperCase(Locale.ROOT)), limit, context);
            } else {
                throw limits.key(key)
                        .problem(
                                "'" + key + "' is not a percentile",
                                "Write p50, p99 or p99.9, directly or under 'during' or 'after'.");
            }
        });
    }

    static BiConsumer<Boolean, PromiseContext> aboutWrites(Promise promise) {
        return (on, context) -> toggle(on, promise, !context.writers().isEmpty(), NO_WRITER, context);
    }

    static void singleLeader(boolean on, PromiseContext context) {
        toggle(on, Promises.atMostOneLeader(), context.hasLeaders(), "Add an entry under 'leaders'.", context);
    }

    private static void toggle(boolean on, Promise promise, boolean possible, String remedy, PromiseContext context) {
        if (on) {
            requireEvidence(promise.id(), possible, remedy);
            context.add(promise);
        } else {
            context.waive();
        }
    }

    static void disconnects(Yaml limits, PromiseContext context) {
        if (!limits.isMapping() || limits.map().isEmpty()) {
            throw limits.problem("'disconnects' needs a limit for each client", "Write it like {chat: 1}.");
        }
        limits.map().forEach((client, limit) -> {
            ValueType.checkAt(limits.key(client), () -> context.requireStream(client));
            context.add(Promises.disconnectsAtMost(client, limit.number(0, 9999)));
        });
    }

    static void staleReads(Yaml limits, PromiseContext context) {
        if (!limits.isMapping() || limits.map().isEmpty()) {
            throw limits.problem(
                    "'staleReads' needs a limit for each client",
                    "Write it like {db: 2s}. The limit 0s allows no stale read.");
        }
        limits.map().forEach((client, limit) -> {
            context.readInstances(limits.key(client));
            context.add(
                    Promises.staleReadsAtMost(client, ValueType.durationOrZero().read(limit)));
        });
    }

    static BiConsumer<List<Yaml>, PromiseContext> forEachClient(
            BiConsumer<PromiseContext, Yaml> workload, Function<String, Promise> promise) {
        return (clients, context) -> {
            var seen = new HashSet<String>();
            for (var client : clients) {
                workload.accept(context, client);
                if (!seen.add(client.text())) {
                    throw client.problem("'" + client.text() + "' is listed twice", "Remove one of them.");
                }
                context.add(promise.apply(client.text()));
            }
        };
    }

    private static void requireEvidence(String key, boolean possible, String remedy) {
        if (!possible) {
            throw new Problem("this stack provides no evidence for '" + key + "'", remedy);
        }
    }

    private static Duration duration(Yaml value) {
        return ValueType.duration().read(value);
    }
}
