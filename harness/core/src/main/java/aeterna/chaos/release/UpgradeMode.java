package aeterna.chaos.release;

import aeterna.chaos.model.Problem;
import java.util.Locale;
import java.util.stream.Stream;

/** Which steps between the reference and the release a gate tests. */
public enum UpgradeMode {
    ROLL_BACK,
    FORWARD_ONLY,
    OFF;

    static UpgradeMode parse(String text) {
        return Stream.of(values())
                .filter(mode -> mode.toString().equals(text))
                .findFirst()
                .orElseThrow(() -> new Problem(
                        "invalid value '" + text + "' of --upgrade (Maven: -Dchaos.upgrade)",
                        "Specify roll-back, forward-only or off."));
    }

    /** The value of the option. */
    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
