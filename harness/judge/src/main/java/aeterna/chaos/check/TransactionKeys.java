package aeterna.chaos.check;

import aeterna.chaos.extension.Key;
import aeterna.chaos.extension.ValueType;
import aeterna.chaos.model.IsolationLevel;
import aeterna.chaos.model.SqlIsolation;
import aeterna.chaos.model.Transaction.TransactionWorkload;
import aeterna.chaos.yaml.Yaml;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** Turns the values of {@code isolation} and {@code transfers} into promises and their workloads. */
final class TransactionKeys {
    private static final ValueType<SqlIsolation> REQUESTED = oneOf(List.of(SqlIsolation.values()), SqlIsolation::code);
    private static final ValueType<IsolationLevel> PROMISED = oneOf(
                    List.of(IsolationLevel.values()), IsolationLevel::code)
            .checkedFirst(TransactionKeys::rejectAmbiguous);
    private static final Key<IsolationLevel> LEVEL = Key.required("level", PROMISED, "The promised level.");
    private static final Key<SqlIsolation> RUN_AT =
            Key.optional("runAt", REQUESTED, "The SQL level that the transactions request.");
    private static final ValueType<StatedLevels> LEVELS = PROMISED.map(
                    level -> new StatedLevels(level, level.requested()))
            .orMapping(ValueType.mapping(LEVEL, RUN_AT)
                    .map(keys -> new StatedLevels(
                            keys.get(LEVEL),
                            keys.find(RUN_AT).orElse(keys.get(LEVEL).requested()))));

    static final ValueType<Yaml> ISOLATION = byClient(LEVELS);
    static final ValueType<Yaml> TRANSFERS = byClient(REQUESTED);

    private record StatedLevels(IsolationLevel promised, SqlIsolation requested) {}

    private TransactionKeys() {}

    static void isolation(Yaml clients, PromiseContext context) {
        clients.map().forEach((client, value) -> {
            var levels = LEVELS.read(value);
            context.runTransactions(clients.key(client), TransactionWorkload.LIST_APPEND, levels.requested());
            context.add(Promises.isolation(client, levels.promised()));
        });
    }

    static void transfers(Yaml clients, PromiseContext context) {
        clients.map().forEach((client, value) -> {
            context.runTransactions(clients.key(client), TransactionWorkload.TRANSFERS, REQUESTED.read(value));
            context.add(Promises.transfersKeepTotal(client));
        });
    }

    /** The value stays YAML, so that an error names the client's line. */
    private static ValueType<Yaml> byClient(ValueType<?> level) {
        return ValueType.custom(
                "mapping",
                ValueType.mapOf(level).schema().put("minProperties", 1).toString(),
                value -> {
                    if (!value.isMapping() || value.map().isEmpty()) {
                        throw value.problem(
                                "this promise needs an isolation level for each client",
                                "Write it like {db: serializable}.");
                    }
                    return value;
                });
    }

    private static <T> ValueType<T> oneOf(List<T> values, Function<T, String> code) {
        var codes = values.stream().map(code).toList();
        return ValueType.oneOf(codes.toArray(String[]::new)).map(text -> values.get(codes.indexOf(text)));
    }

    private static void rejectAmbiguous(Yaml level) {
        if (level.textAt().equals(Optional.of(SqlIsolation.REPEATABLE_READ.code()))) {
            throw level.problem(
                    "'repeatable-read' cannot be promised, because databases disagree on what it forbids",
                    "Promise snapshot-isolation, which runs at REPEATABLE READ, or write {level: LEVEL, runAt: repeatable-read}.");
        }
    }
}
