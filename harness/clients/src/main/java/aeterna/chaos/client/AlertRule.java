package aeterna.chaos.client;

import aeterna.chaos.format.PromQl;
import java.util.SortedSet;

/**
 * An alerting rule that Prometheus has loaded.
 *
 * @param health {@code ok}, {@code err}, or {@code unknown} before its first evaluation
 * @param error the evaluation error; empty if there is none
 */
public record AlertRule(String name, String expression, String health, String error) {

    /** The metrics that it names. Matchers on {@code __name__} are ignored. */
    public SortedSet<String> metrics() {
        return PromQl.metrics(expression);
    }
}
