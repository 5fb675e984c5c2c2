package aeterna.chaos.stackfile;

import aeterna.chaos.extension.Arguments;
import aeterna.chaos.extension.ValueType;
import aeterna.chaos.yaml.ValidationErrors;
import aeterna.chaos.yaml.Yaml;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** A mapping of a stack file with a fixed set of keys. A key whose value is null counts as absent. */
record Section(Yaml mapping, boolean empty, Optional<Section> inherited) {
    /** The spellings of formats 1 to 3, by their current key. */
    static final Map<String, String> DEPRECATED = Map.of(
            "recoveryTime", "served again within",
            "redundancyTime", "redundant again within",
            "noDataLoss", "nothing lost",
            "clientTimeout", "clients end after");

    /** A section without keys, whose messages refer to that place. */
    static Section empty(Yaml place) {
        return new Section(place, true, Optional.empty());
    }

    /** This section, with the other's values for the keys that it lacks. */
    Section over(Section defaults) {
        return new Section(mapping, empty, Optional.of(defaults));
    }

    /** Rejects unknown keys before anything is read, because a mistyped key would also be reported as missing. */
    static Section of(Yaml mapping, Set<String> keys) {
        return of(mapping, keys, "");
    }

    /** @param advice follows the fix for an unknown key */
    static Section of(Yaml mapping, Set<String> keys, String advice) {
        var deprecated = keys.stream().map(DEPRECATED::get).collect(Collectors.toSet());
        Arguments.rejectUnknown(
                mapping.keys().stream()
                        .filter(key -> !deprecated.contains(key.text()))
                        .toList(),
                keys,
                advice);
        return new Section(mapping, false, Optional.empty());
    }

    /** The mapping under a key; empty if the key is absent. */
    Section child(String key, Set<String> keys) {
        return find(key).map(value -> of(value, keys)).orElseGet(() -> empty(mapping));
    }

    <T> Optional<T> read(String key, ValueType<T> type) {
        return find(key).map(type::read);
    }

    Optional<Yaml> find(String key) {
        return own(key).or(() -> inherited.flatMap(defaults -> defaults.find(key)));
    }

    /** The value of a key, unless it is only inherited. */
    Optional<Yaml> own(String key) {
        if (empty) {
            return Optional.empty();
        }
        var old = Optional.ofNullable(DEPRECATED.get(key)).flatMap(mapping::find);
        if (old.isPresent() && mapping.find(key).isPresent()) {
            throw old.get()
                    .problem(
                            "'" + DEPRECATED.get(key) + "' is the old spelling of '" + key + "', and both are set",
                            "Keep only '" + key + "'.");
        }
        return old.or(() -> mapping.find(key))
                .filter(value -> value.at().isPresent() && !value.textAt().equals(Optional.of("~")));
    }

    boolean has(String key) {
        return find(key).isPresent();
    }

    Yaml get(String key) {
        return find(key)
                .orElseThrow(() -> mapping.problem("the required key '" + key + "' is missing", StackFile.REFERENCE));
    }

    /** The items of a list. A single value counts as a list of one. */
    List<Yaml> list(String key) {
        return find(key)
                .map(value -> value.isList() ? value.list() : List.of(value))
                .orElse(List.of());
    }

    /** The valid entries of a section of named entries. */
    <T> List<T> entries(
            String key, Predicate<Yaml> wanted, BiFunction<String, Yaml, T> parser, ValidationErrors errors) {
        var all = new ArrayList<T>();
        errors.attempt(() -> find(key).ifPresent(entries -> {
            if (entries.textAt("image").or(() -> entries.textAt("promql")).isPresent() && key.matches("load|checks")) {
                throw entries.problem(
                        "an entry of '" + key + "' has no name", "Write it as " + key + ": {NAME: {KEY: VALUE}}.");
            }
            entries.map().forEach((name, value) -> {
                if (wanted.test(value)) {
                    errors.attempt(() -> all.add(
                            parser.apply(StackFileParser.name(entries.key(name), StackFileParser.MAX_NAME), value)));
                }
            });
        }));
        return List.copyOf(all);
    }
}
