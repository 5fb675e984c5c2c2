package aeterna.chaos.audit.stores;

import aeterna.chaos.audit.About;
import aeterna.chaos.audit.Findings;
import aeterna.chaos.audit.Manifests;
import aeterna.chaos.audit.Rule;
import aeterna.chaos.audit.Severity;
import java.util.regex.Pattern;

/** An alert on a low rate() of a gauge. */
record AlertOnGaugeRate() implements Rule {
    private static final About ABOUT = new About(
            "alert-fires",
            Severity.WARNING,
            "The alert fires although nothing is wrong, which teaches people to ignore alerts.",
            "Compare the gauge itself, or use deriv() or predict_linear(). Use rate() only for counters.",
            "https://prometheus.io/docs/prometheus/latest/querying/functions/#rate",
            "AlertsFireScenario");

    /** Below a limit: that is where the 0 of an idle gauge is. */
    private static final Pattern RATE =
            Pattern.compile("\\b(rate|irate|increase)\\s*\\(\\s*(\\w+)\\s*(?:\\{[^}]*})?\\s*\\[[^]]*]\\s*\\)\\s*<");

    @Override
    public About about() {
        return ABOUT;
    }

    @Override
    public void look(Manifests manifests, Findings findings) {
        for (var rule : AlertingRule.of(manifests)) {
            var rate = RATE.matcher(rule.line());
            if (rate.find() && ExportedMetrics.isGauge(rate.group(2))) {
                findings.at(
                        rule.place(),
                        rule.name(),
                        rate.group(2) + " is a gauge, so its " + rate.group(1) + "() is 0 while it does not change");
            }
        }
    }
}
