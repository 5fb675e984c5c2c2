package aeterna.chaos.docs;

import aeterna.chaos.client.ClientProtocol;
import aeterna.chaos.client.ClientProtocol.Feature;
import aeterna.chaos.client.http.ClientHeader;
import aeterna.chaos.client.http.HttpPlanKeys;
import aeterna.chaos.client.protocol.BuiltInProtocols;
import aeterna.chaos.extension.Key;
import aeterna.chaos.stackfile.ClientSection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The reference tables of the protocols of all modules, and of their keys. */
final class ClientTables {
    private ClientTables() {}

    static String protocols() {
        return GeneratedDocsTest.table(
                List.of("key", "address and requests", "features"),
                shipped()
                        .map(protocol -> List.of(
                                "`" + protocol.name() + "`",
                                protocol.description(),
                                protocol.features().stream()
                                        .sorted()
                                        .map(Feature::toString)
                                        .collect(Collectors.joining(", ")))));
    }

    /** The names of the protocols that can write. */
    static Stream<String> writers() {
        return shipped()
                .filter(protocol -> protocol.features().contains(Feature.WRITES))
                .map(ClientProtocol::name);
    }

    static String sharedKeys() {
        return GeneratedDocsTest.table(
                List.of("key", "type", "default", "meaning"),
                ClientSection.SHARED_KEYS.stream().flatMap(key -> rows("", key, restriction(key))));
    }

    /** A table named {@code PROTOCOL-keys} for each protocol with keys, unless an earlier one has the same keys. */
    static Map<String, String> protocolKeys() {
        var names = new HashMap<List<Key<?>>, String>();
        shipped()
                .filter(protocol -> !protocol.keys().isEmpty())
                .forEach(protocol -> names.putIfAbsent(protocol.keys(), protocol.name() + "-keys"));
        return names.keySet().stream()
                .collect(Collectors.toMap(
                        names::get,
                        keys -> GeneratedDocsTest.table(
                                List.of("key", "type", "default", "meaning"),
                                keys.stream().flatMap(key -> rows("", key, "")))));
    }

    private static Stream<ClientProtocol> shipped() {
        return ClientSection.protocols().all().stream().filter(BuiltInProtocols::shipped);
    }

    /** Names the protocols that take a shared key, or those that do not if they are fewer. */
    private static String restriction(Key<?> key) {
        var names = shipped()
                .collect(Collectors.partitioningBy(
                        protocol -> ClientSection.keysOf(protocol).contains(key),
                        Collectors.mapping(ClientProtocol::name, Collectors.toList())));
        var with = names.get(true);
        var without = names.get(false);
        if (without.isEmpty()) {
            return "";
        }
        return without.size() < with.size()
                ? " Not for " + GeneratedDocsTest.code(without.stream())
                : " Only for " + GeneratedDocsTest.code(with.stream());
    }

    private static Stream<List<String>> rows(String parent, Key<?> key, String restriction) {
        var name = parent + key.name();
        var row = List.of(
                "`" + name + "`",
                key.type().toString(),
                key.defaultText().map(text -> "`" + text + "`").orElse(key.isRequired() ? "required" : ""),
                key.description() + restriction);
        var nested = key.equals(ClientHeader.HEADERS)
                ? ClientHeader.VALUE.keys().stream().flatMap(inner -> rows(name + ".NAME.", inner, ""))
                : nestedKeys(key).stream().flatMap(inner -> rows(name + ".", inner, ""));
        return Stream.concat(Stream.of(row), nested);
    }

    /** The keys of an HTTP request are listed once, under {@code read}. */
    private static List<Key<?>> nestedKeys(Key<?> key) {
        return key.equals(HttpPlanKeys.READ)
                ? HttpPlanKeys.requestKeys()
                : key.type().keys();
    }
}
