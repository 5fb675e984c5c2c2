package aeterna.chaos.expect;

import aeterna.chaos.model.History;
import aeterna.chaos.verdict.trial.Series;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/**
 * The results of a run compared with its expectations. Each list has one line per scenario.
 *
 * @param asExpected the results that match, including expected BROKEN and NOT APPLICABLE results
 * @param deviated an unexpected BROKEN, or a HELD where BROKEN was expected, which means that the expectation is out of date
 * @param unproven VOID where a verdict was expected
 */
public record Tally(List<String> asExpected, List<String> deviated, List<String> unproven) {
    public Tally {
        asExpected = List.copyOf(asExpected);
        deviated = List.copyOf(deviated);
        unproven = List.copyOf(unproven);
    }

    public static Tally of(List<History> histories) {
        var asExpected = new ArrayList<String>();
        var deviated = new ArrayList<String>();
        var unproven = new ArrayList<String>();
        for (var series : Series.of(histories)) {
            var history = series.decisive();
            var setting = history.began().setting();
            var judged = history.judged();
            var line = setting.scenario() + " is " + judged.verdict() + " (" + judged.because() + "), expected "
                    + setting.expected()
                    + setting.expected().unacceptedEndings(history).stream()
                            .map(hint -> "; " + hint)
                            .collect(Collectors.joining());
            switch (setting.expected().match(history)) {
                case MET -> asExpected.add(line);
                case UNPROVEN -> unproven.add(line);
                case DEVIATED -> deviated.add(line);
            }
        }

        return new Tally(asExpected, deviated, unproven);
    }

    /** 1 if any result deviated, otherwise 3 if any is unproven, otherwise 0. */
    public int exitCode() {
        if (!deviated.isEmpty()) {
            return 1;
        }
        return unproven.isEmpty() ? 0 : 3;
    }
}
