package aeterna.chaos.report.output;

import aeterna.chaos.model.Entry;
import aeterna.chaos.model.Finding;
import aeterna.chaos.model.History;
import aeterna.chaos.model.Problem;
import aeterna.chaos.model.Verdict;
import aeterna.chaos.report.ExperimentResult;
import aeterna.chaos.report.ReportContext;
import aeterna.chaos.report.Summary;
import aeterna.chaos.report.VerdictConditions;
import aeterna.chaos.verdict.trial.Series;
import java.io.StringWriter;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import javax.xml.stream.XMLOutputFactory;
import javax.xml.stream.XMLStreamException;
import javax.xml.stream.XMLStreamWriter;

/**
 * Writes a run as JUnit XML in Surefire's dialect: HELD passes, BROKEN is a failure, VOID is an error, and a retried VOID is a
 * flaky error. No test is marked as skipped, because CI systems show skipped tests as green.
 */
public final class JUnitXml {
    private static final Pattern FORBIDDEN =
            Pattern.compile("[^\\t\\n\\r\\x{20}-\\x{D7FF}\\x{E000}-\\x{FFFD}\\x{10000}-\\x{10FFFF}]");

    private final List<History> histories;
    private final List<Series> scenarios;
    private final List<Problem> damage;

    private final List<String> incomplete;
    private final Optional<ReportContext.GateSummary> gate;

    public JUnitXml(
            List<History> histories,
            List<Problem> damage,
            List<String> incomplete,
            Optional<ReportContext.GateSummary> gate) {
        this.gate = gate;
        this.histories = histories;
        // A gate that passes without a testbed has only a placeholder, which would turn its test report red.
        var passed = gate.filter(result -> result.exitCode() == 0).isPresent();
        scenarios = Series.of(histories).stream()
                .filter(series -> !passed
                        || series.verdict() != Verdict.VOID
                        || series.decisive().first(Entry.PhaseBegan.class).isPresent())
                .toList();
        this.damage = damage;
        this.incomplete = incomplete;
    }

    public String text() {
        var text = new StringWriter();
        try {
            var xml = XMLOutputFactory.newFactory().createXMLStreamWriter(text);
            xml.writeStartDocument("UTF-8", "1.0");
            suite(xml);
            xml.writeEndDocument();
            xml.close();
        } catch (XMLStreamException impossible) {
            throw new IllegalStateException(impossible);
        }
        return text + "\n";
    }

    private void suite(XMLStreamWriter xml) throws XMLStreamException {
        var setting = histories.get(0).began().setting();

        xml.writeCharacters("\n");
        xml.writeStartElement("testsuite");
        attribute(xml, "name", "aeterna-chaos " + setting.run());
        attribute(
                xml,
                "tests",
                String.valueOf(scenarios.size()
                        + damage.size()
                        + incomplete.size()
                        + gate.stream().count()));
        attribute(xml, "failures", String.valueOf(count(Verdict.BROKEN) + gateCount(Verdict.BROKEN)));
        attribute(
                xml,
                "errors",
                String.valueOf(count(Verdict.VOID) + gateCount(Verdict.VOID) + damage.size() + incomplete.size()));
        attribute(xml, "skipped", "0");
        attribute(xml, "time", seconds(histories));
        attribute(
                xml, "timestamp", histories.get(0).began().wallTime().toString().replaceFirst("(\\.\\d+)?Z$", ""));
        xml.writeCharacters("\n  ");
        xml.writeStartElement("properties");
        property(xml, "seed", String.valueOf(setting.seed()));
        property(xml, "provider", setting.provider());
        property(xml, "profile", setting.profile());
        property(xml, "nodeTimers", setting.conditions().nodeTimers());
        property(xml, "substitutes", String.join(", ", setting.conditions().substitutes()));
        for (var flavour : Summary.flavours(histories).entrySet()) {
            property(xml, "flavour." + flavour.getKey(), flavour.getValue());
        }
        xml.writeCharacters("\n  ");
        xml.writeEndElement();
        for (var series : scenarios) {
            testcase(xml, series);
        }
        if (gate.isPresent()) {
            gate(xml, gate.get());
        }
        for (var problem : damage) {
            error(xml, "history", "the whole history can be read", problem.getMessage(), problem.remedy());
        }
        for (var line : incomplete) {
            error(xml, "shards", "every shard is complete", line, "Rerun the shard, then repeat the merge.");
        }
        xml.writeCharacters("\n");
        xml.writeEndElement();
    }

    private long gateCount(Verdict verdict) {
        return gate.filter(result -> result.verdict() == verdict).stream().count();
    }

    /** The gate can fail, or leave something out, although every experiment is HELD. */
    private static void gate(XMLStreamWriter xml, ReportContext.GateSummary gate) throws XMLStreamException {
        var details = String.join("\n", gate.details());
        xml.writeCharacters("\n  ");
        xml.writeStartElement("testcase");
        attribute(xml, "classname", "gate");
        attribute(xml, "name", "the release gate passes");
        attribute(xml, "time", "0.000");
        if (gate.verdict() == Verdict.HELD) {
            xml.writeStartElement("system-out");
            xml.writeCharacters(legal(details));
            xml.writeEndElement();
        } else {
            result(
                    xml,
                    gate.verdict() == Verdict.BROKEN ? "failure" : "error",
                    gate.verdict(),
                    "Gate " + gate.text(),
                    details);
        }
        xml.writeEndElement();
    }

    private long count(Verdict verdict) {
        return scenarios.stream().filter(series -> series.verdict() == verdict).count();
    }

    private static void testcase(XMLStreamWriter xml, Series series) throws XMLStreamException {
        var history = series.representative();
        var setting = history.began().setting();
        var judged = history.judged();
        var result = ExperimentResult.of(series);
        var because = result.message();
        var dot = setting.scenario().indexOf('.');
        xml.writeCharacters("\n  ");
        xml.writeStartElement("testcase");
        attribute(
                xml,
                "classname",
                dot < 0 ? setting.scenario() : setting.scenario().substring(0, dot));
        attribute(xml, "name", setting.scenario().substring(dot + 1));
        attribute(xml, "time", seconds(series.histories()));
        if (judged.verdict() != Verdict.HELD) {
            xml.writeCharacters("\n    ");
            var text = ResultText.plain(result) + "\n";
            result(xml, judged.verdict() == Verdict.BROKEN ? "failure" : "error", judged.verdict(), because, text);
        }
        for (var repeated : series.histories().stream().filter(series::repeated).toList()) {
            xml.writeCharacters("\n    ");
            result(xml, "flakyError", Verdict.VOID, repeated.judged().because(), "The attempt was retried.");
        }
        xml.writeCharacters("\n    ");
        xml.writeStartElement("system-out");
        xml.writeCharacters(legal("hypothesis: " + history.began().experiment() + "\nfault: "
                + history.began().fault() + "\nexpected: " + setting.expected() + "\nverdict: " + judged.verdict()
                + ": " + because + "\nconditions: " + VerdictConditions.of(setting) + "\n" + findings(history)));
        xml.writeEndElement();
        xml.writeCharacters("\n  ");
        xml.writeEndElement();
    }

    private static void error(XMLStreamWriter xml, String type, String name, String message, String remedy)
            throws XMLStreamException {
        xml.writeCharacters("\n  ");
        xml.writeStartElement("testcase");
        attribute(xml, "classname", type);
        attribute(xml, "name", name);
        attribute(xml, "time", "0.000");
        result(xml, "error", Verdict.VOID, message, remedy);
        xml.writeEndElement();
    }

    private static void result(XMLStreamWriter xml, String element, Verdict verdict, String message, String text)
            throws XMLStreamException {
        xml.writeStartElement(element);
        attribute(xml, "type", verdict.toString());
        attribute(xml, "message", message);
        xml.writeCharacters(legal(text));
        xml.writeEndElement();
    }

    private static String findings(History history) {
        return history.all(Finding.class)
                .map(finding -> finding.verdict() + ": " + finding.label() + ": " + finding.because() + "\n")
                .collect(Collectors.joining());
    }

    private static String seconds(List<History> histories) {
        return histories.stream()
                .map(history -> history.lastTimestamp() - history.began().at())
                .map(nanos -> BigDecimal.valueOf(nanos, 9).setScale(3, RoundingMode.HALF_UP))
                .reduce(BigDecimal.ZERO, BigDecimal::add)
                .toPlainString();
    }

    private static void property(XMLStreamWriter xml, String name, String value) throws XMLStreamException {
        xml.writeCharacters("\n    ");
        xml.writeEmptyElement("property");
        attribute(xml, "name", name);
        attribute(xml, "value", value);
    }

    private static void attribute(XMLStreamWriter xml, String name, String value) throws XMLStreamException {
        xml.writeAttribute(name, legal(value));
    }

    /** Replaces characters that XML forbids, which can occur in logs. */
    private static String legal(String text) {
        return FORBIDDEN.matcher(text).replaceAll("\uFFFD");
    }
}
