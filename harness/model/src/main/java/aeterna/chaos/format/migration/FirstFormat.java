package aeterna.chaos.format.migration;

import aeterna.chaos.model.BlastRadius;
import aeterna.chaos.model.Entry;
import aeterna.chaos.model.JudgeSettings;
import aeterna.chaos.model.Probed;
import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Migrates histories of format 1, which stored facts as sentences. Only this class parses them. Unrecognized sentences are unchanged. */
public final class FirstFormat {
    private static final Pattern ALERT = Pattern.compile("(fires|over) (.*)", Pattern.DOTALL);
    private static final Pattern ROLE = Pattern.compile("([^:]+): (.*?)(?:, was (.*))?");
    private static final Pattern REFUSED = Pattern.compile("refused by (\\d{1,9}) replicas");
    private static final Pattern ADMITTED = Pattern.compile("let in by (.+)");
    private static final Pattern PREVIEW = Pattern.compile(
            "dry run, nothing was touched: would .*: pods \\[(.*?)], nodes \\[(.*?)], zones \\[(.*?)]; steps back: .*",
            Pattern.DOTALL);

    /** Format 1 polled roles every second, with a timeout of 0.5 s. */
    private static final Duration ROLE_LAG = Duration.ofMillis(1500);

    private FirstFormat() {}

    /** Converts to format 2. */
    public static List<Entry> translated(List<Entry> entries) {
        return entries.stream().flatMap(FirstFormat::translated).toList();
    }

    private static Stream<Entry> translated(Entry entry) {
        if (entry instanceof Entry.Began began) {
            return Stream.of(new Entry.Began(
                    began.at(),
                    began.wallTime(),
                    began.setting(),
                    began.experiment(),
                    began.fault(),
                    began.hold(),
                    began.promises(),
                    2,
                    JudgeSettings.DEFAULT));
        }
        if (entry instanceof Entry.Observed seen) {
            return Stream.of(fact(seen));
        }
        if (entry instanceof Entry.Voided voided) {
            var preview = PREVIEW.matcher(voided.because());
            if (preview.matches()) {
                var hit = BlastRadius.of(names(preview.group(1)), names(preview.group(2)), names(preview.group(3)));
                return Stream.of(new Entry.Previewed(voided.at(), hit), voided);
            }
        }
        return Stream.of(entry);
    }

    private static Entry fact(Entry.Observed seen) {
        return switch (seen.source()) {
            case "alerts" -> new Entry.AlertsWatched(seen.at());
            case "alert" -> alert(seen);
            case "role" -> role(seen);
            case "policy" -> policy(seen);
            case "restore point" -> restorePoint(seen);
            default -> seen;
        };
    }

    private static Entry alert(Entry.Observed seen) {
        var alert = ALERT.matcher(seen.what());
        if (!alert.matches()) {
            return seen;
        }
        return alert.group(1).equals("fires")
                ? new Entry.AlertFired(seen.at(), seen.subject(), alert.group(2))
                : new Entry.AlertResolved(seen.at(), seen.subject(), alert.group(2));
    }

    private static Entry role(Entry.Observed seen) {
        var role = ROLE.matcher(seen.what());
        if (!role.matches()) {
            return seen;
        }
        var now = role.group(2).equals("no role") ? "" : role.group(2);
        var before = role.group(3) == null ? "" : role.group(3);
        return new Entry.RoleChanged(seen.at(), role.group(1), seen.subject(), now, before, ROLE_LAG);
    }

    /** Format 1 did not record the number of destinations if any accepted the connection, so only those are counted. */
    private static Entry policy(Entry.Observed seen) {
        var refused = REFUSED.matcher(seen.what());
        if (refused.matches()) {
            var destinations = Integer.parseInt(refused.group(1));
            return new Entry.PolicyProbed(seen.at(), new Probed(seen.subject(), destinations, List.of()));
        }
        var admitted = ADMITTED.matcher(seen.what());
        if (!admitted.matches()) {
            return seen;
        }
        var by = names(admitted.group(1));
        return new Entry.PolicyProbed(seen.at(), new Probed(seen.subject(), by.size(), by));
    }

    private static Entry restorePoint(Entry.Observed seen) {
        try {
            return new Entry.RestorePoint(seen.at(), seen.subject(), Instant.parse(seen.what()));
        } catch (DateTimeParseException none) {
            return seen;
        }
    }

    private static List<String> names(String joined) {
        return joined.isEmpty() ? List.of() : List.of(joined.split(", "));
    }
}
