package aeterna.chaos.aeterna.plan;

import aeterna.chaos.model.Problem;
import aeterna.chaos.yaml.Yaml;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.Stream;

/**
 * Aeterna's HA requirements, with the numbers by which scenarios refer to them.
 *
 * @param all in document order
 */
public record HaRequirements(List<HaRequirement> all) {
    private static final String RESOURCE = "ha-requirements.yaml";

    /**
     * One requirement.
     *
     * @param number such as {@code 3.3}
     * @param section its heading in Aeterna's documentation
     * @param words its text
     */
    public record HaRequirement(String number, String section, String words) {
        @Override
        public String toString() {
            return number + " " + section + ": " + words;
        }
    }

    public static HaRequirements load() {
        try (var in = HaRequirements.class.getResourceAsStream(RESOURCE)) {
            var entries = Yaml.parse(RESOURCE, new String(in.readAllBytes(), StandardCharsets.UTF_8));
            return new HaRequirements(entries.map().entrySet().stream()
                    .map(entry -> new HaRequirement(
                            entry.getKey(),
                            entry.getValue().get("section").text(),
                            entry.getValue().get("text").text()))
                    .toList());
        } catch (IOException unreadable) {
            throw new UncheckedIOException(unreadable);
        }
    }

    /**
     * The requirements with those numbers, in the given order.
     *
     * @throws Problem for an unknown number
     */
    public List<HaRequirement> named(String... numbers) {
        return Stream.of(numbers)
                .map(number -> all.stream()
                        .filter(requirement -> requirement.number().equals(number))
                        .findFirst()
                        .orElseThrow(() -> new Problem(
                                "Aeterna's HA requirements have no item " + number,
                                "Use a number from docs/aeterna/requirements.md.")))
                .toList();
    }
}
