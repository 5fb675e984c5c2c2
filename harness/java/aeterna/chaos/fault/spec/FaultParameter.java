package aeterna.chaos.fault.spec;

import aeterna.chaos.model.Problem;
import aeterna.chaos.time.DurationText;
import java.math.BigDecimal;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/** A parameter of a fault in a stack file. Values are kept as they were written. */
public enum FaultParameter {
    CONTAINER("container", ""),
    PROCESS("process", ""),
    PATH("path", ""),
    TIMEOUT("timeout", "2m"),
    THREADS("threads", "2"),
    CPU("cpu", "200m"),
    MEMORY("memory", "256Mi"),
    DELAY("delay", "50ms"),
    JITTER("jitter", ""),
    LOSS("loss", "10%"),
    RATE("rate", "512kbit"),
    LEADER_IN("leaderIn", ""),
    PAUSE("pause", "5s"),
    COUNT("count", "3");

    private static final Pattern QUANTITY = Pattern.compile("([0-9]{1,7}(?:\\.[0-9]{1,3})?) ?([A-Za-z%/]*)");

    private final String key;
    private final String usual;

    FaultParameter(String key, String usual) {
        this.key = key;
        this.usual = usual;
    }

    /** The default, if it is a constant. */
    public Optional<String> usual() {
        return Optional.of(usual).filter(text -> !text.isEmpty());
    }

    /** Whether a fault that takes the parameter needs a value, unless its type says otherwise. */
    boolean required() {
        return this == CONTAINER || this == PROCESS || this == PATH;
    }

    /**
     * Checks the form of a value. The fault checks its range.
     *
     * @throws Problem if the value has the wrong form
     */
    public void check(String text) {
        switch (this) {
            case CONTAINER, PROCESS, LEADER_IN -> demand(!text.isBlank(), text, "Specify a name.");
            case PATH -> demand(text.startsWith("/"), text, "Specify the volume's mount path, such as /data.");
            case TIMEOUT, DELAY, PAUSE -> DurationText.parse(text);
            case JITTER -> FaultSpec.durationOrZero(text);
            default -> amount(text);
        }
    }

    /** A value in the parameter's base unit: millicores, MiB, percent, kbit/s or a count. */
    double amount(String text) {
        var units =
                switch (this) {
                    case CPU -> Map.of("m", 1, "", 1000);
                    case MEMORY -> Map.of("Mi", 1, "MiB", 1, "Gi", 1024, "GiB", 1024);
                    case LOSS -> Map.of("%", 1);
                    case RATE -> Map.of("kbit", 1, "kbit/s", 1, "Mbit", 1000, "Mbit/s", 1000);
                    default -> Map.of("", 1);
                };
        var example = "Write a positive value such as " + usual + ".";
        var quantity = QUANTITY.matcher(text);
        demand(quantity.matches() && units.containsKey(quantity.group(2)), text, example);
        var amount = new BigDecimal(quantity.group(1)).multiply(BigDecimal.valueOf(units.get(quantity.group(2))));
        demand(
                amount.signum() > 0
                        && (this == LOSS || amount.stripTrailingZeros().scale() <= 0),
                text,
                example);
        return amount.doubleValue();
    }

    private void demand(boolean valid, String text, String remedy) {
        if (!valid) {
            throw new Problem("invalid " + key + " '" + text + "'", remedy);
        }
    }

    /** The key in a stack file. */
    @Override
    public String toString() {
        return key;
    }
}
