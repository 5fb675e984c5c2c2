package aeterna.chaos.report.output;

import static io.qameta.allure.util.ResultsUtils.createLabel;
import static io.qameta.allure.util.ResultsUtils.createParameter;

import aeterna.chaos.model.Entry;
import aeterna.chaos.model.Finding;
import aeterna.chaos.model.History;
import aeterna.chaos.model.Phase;
import aeterna.chaos.model.Setting;
import aeterna.chaos.model.Verdict;
import aeterna.chaos.report.ExperimentResult;
import aeterna.chaos.report.Report;
import aeterna.chaos.report.Summary;
import aeterna.chaos.report.VerdictConditions;
import io.qameta.allure.FileSystemResultsWriter;
import io.qameta.allure.model.Attachment;
import io.qameta.allure.model.Parameter;
import io.qameta.allure.model.Stage;
import io.qameta.allure.model.Status;
import io.qameta.allure.model.StatusDetails;
import io.qameta.allure.model.StepResult;
import io.qameta.allure.model.TestResult;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.UUID;
import java.util.stream.Collectors;
import tools.jackson.databind.json.JsonMapper;

/**
 * Writes a run in Allure's format, with one result per attempt. Phases become steps; the summary and the evidence become
 * attachments. BROKEN maps to Allure's "failed", and VOID to Allure's "broken".
 */
record AllureResults(Report report) {
    /** Such as {@code 202611241620}: readable, and increasing from run to run. */
    private static final DateTimeFormatter BUILD_ORDER =
            DateTimeFormatter.ofPattern("yyyyMMddHHmm", Locale.ROOT).withZone(ZoneOffset.UTC);

    void write() throws IOException {
        var folder = Files.createDirectories(report.folder().allure());
        var writer = new FileSystemResultsWriter(folder);
        for (var i = 0; i < report.histories().size(); i++) {
            var history = report.histories().get(i);
            var id = id(report.folder().name() + "/" + (i + 1));
            clear(folder, id);
            var result = result(history, id);
            result.setAttachments(attachments(history, id, folder));
            writer.write(result);
        }
        for (var line : report.incomplete()) {
            var id = id(report.folder().name() + "/" + line);
            clear(folder, id);
            writer.write(ofRun("shards", "every shard is complete", Verdict.VOID, line, id)
                    .setHistoryId(id(line)));
        }
        var gateId = id(report.folder().name() + "/gate");
        clear(folder, gateId);
        report.context()
                .gate()
                .ifPresent(gate -> writer.write(ofRun(
                                "gate",
                                "the release gate passes",
                                gate.verdict(),
                                "Gate " + gate.text() + "\n" + String.join("\n", gate.details()),
                                gateId)
                        .setHistoryId(id("gate"))));
        Files.writeString(folder.resolve("executor.json"), executor(), StandardCharsets.UTF_8);
        Files.writeString(folder.resolve("environment.properties"), environment(), StandardCharsets.UTF_8);
    }

    /** A result that belongs to the whole run. */
    private static TestResult ofRun(String suite, String name, Verdict verdict, String message, String id) {
        return new TestResult()
                .setUuid(id)
                .setName(name)
                .setLabels(List.of(createLabel("suite", suite), createLabel("framework", "aeterna-chaos")))
                .setStage(Stage.FINISHED)
                .setStatus(status(verdict))
                .setStatusDetails(new StatusDetails().setMessage(message));
    }

    /** Allure uses the executor to order and name the runs in its trend. */
    private String executor() {
        var began = report.histories().get(0).began();
        var executor = new LinkedHashMap<String, Object>();
        executor.put("name", "aeterna-chaos");
        executor.put("type", "aeterna-chaos");
        executor.put("buildOrder", Long.parseLong(BUILD_ORDER.format(began.wallTime())));
        executor.put("buildName", "run " + report.folder().name());
        executor.put("reportName", "aeterna-chaos run " + report.folder().name());
        return JsonMapper.shared().writeValueAsString(executor) + "\n";
    }

    private String environment() {
        var setting = report.histories().get(0).began().setting();
        var environment = new LinkedHashMap<String, String>();
        environment.put("Provider", setting.provider());
        environment.put("Topology", setting.topology());
        environment.put("Profile", setting.profile());
        Summary.flavours(report.histories())
                .forEach((component, flavour) -> environment.put("Flavour." + component, flavour));
        return environment.entrySet().stream()
                .map(entry -> entry.getKey() + "=" + entry.getValue().replace("\\", "\\\\") + "\n")
                .collect(Collectors.joining());
    }

    /** Ids are deterministic, so regenerating a report replaces its files instead of adding more. */
    private static String id(String of) {
        return UUID.nameUUIDFromBytes(of.getBytes(StandardCharsets.UTF_8)).toString();
    }

    private static void clear(Path folder, String id) throws IOException {
        try (var files = Files.newDirectoryStream(folder, id + "*")) {
            for (var file : files) {
                Files.delete(file);
            }
        }
    }

    private static TestResult result(History history, String id) {
        var began = history.began();
        var setting = began.setting();
        var judged = history.judged();
        var result = ExperimentResult.of(history);
        var scenario = setting.scenario();
        return new TestResult()
                .setUuid(id)
                .setHistoryId(id(String.join(
                        "/", scenario, trial(setting), setting.profile(), setting.provider(), setting.topology())))
                .setTestCaseId(id(scenario))
                .setFullName(scenario)
                .setName(began.experiment())
                .setDescription("Fault: " + began.fault() + "\n\nExpected: " + setting.expected() + "\n\nConditions: "
                        + VerdictConditions.of(setting))
                .setLabels(List.of(
                        createLabel("suite", scenario.replaceFirst("\\..*", "")),
                        createLabel("framework", "aeterna-chaos"),
                        createLabel("language", "java")))
                .setParameters(parameters(setting))
                .setStage(Stage.FINISHED)
                .setStatus(status(judged.verdict()))
                .setStatusDetails(new StatusDetails()
                        .setMessage(judged.verdict() + ": " + result.message())
                        .setTrace(ResultText.plain(result)))
                .setStart(epochMillis(history, began.at()))
                .setStop(epochMillis(history, history.lastTimestamp()))
                .setSteps(steps(history));
    }

    /** Parameters that vary between runs are excluded from the test's identity, or Allure would lose its history. */
    private static List<Parameter> parameters(Setting setting) {
        var parameters = new ArrayList<Parameter>();
        var scenario = setting.scenario();
        if (scenario.endsWith("]")) {
            parameters.add(
                    createParameter("case", scenario.substring(scenario.indexOf('[') + 1, scenario.length() - 1)));
        }
        parameters.add(createParameter("trial", trial(setting)));
        parameters.add(createParameter("provider", setting.provider()));
        parameters.add(createParameter("topology", setting.topology()));
        parameters.add(createParameter("profile", setting.profile()));
        parameters.add(createParameter("seed", setting.seed()).setExcluded(true));
        return parameters;
    }

    /** Attempts at the same trial are one test to Allure, which shows the earlier ones as its retries. */
    private static String trial(Setting setting) {
        return String.valueOf(setting.trial().number());
    }

    private static List<StepResult> steps(History history) {
        var phases = history.all(Entry.PhaseBegan.class).toList();
        var voids = history.all(Entry.Voided.class).toList();
        var steps = new ArrayList<StepResult>();
        for (var i = 0; i < phases.size(); i++) {
            var from = phases.get(i).at();
            var to = i + 1 < phases.size() ? phases.get(i + 1).at() : history.lastTimestamp();
            var phase = phases.get(i).phase();
            var voided = voids.stream()
                    .filter(entry -> entry.at() >= from && entry.at() <= to)
                    .findFirst();
            var step = new StepResult()
                    .setName(phase.number() + " " + phase.label())
                    .setStage(Stage.FINISHED)
                    .setStatus(voided.isPresent() ? Status.BROKEN : Status.PASSED)
                    .setStart(epochMillis(history, from))
                    .setStop(epochMillis(history, to));
            voided.ifPresent(why -> step.setStatusDetails(new StatusDetails().setMessage(why.because())));
            if (phase == Phase.JUDGE) {
                step.setStatus(status(history.judged().verdict()));
                step.setSteps(history.all(Finding.class)
                        .map(finding -> finding(finding, epochMillis(history, from)))
                        .toList());
            }
            steps.add(step);
        }
        return steps;
    }

    private static StepResult finding(Finding finding, long at) {
        return new StepResult()
                .setName(finding.label() + ": " + finding.verdict())
                .setStage(Stage.FINISHED)
                .setStatus(status(finding.verdict()))
                .setStatusDetails(new StatusDetails().setMessage(finding.because()))
                .setStart(at)
                .setStop(at);
    }

    private List<Attachment> attachments(History history, String id, Path folder) throws IOException {
        var attachments = new ArrayList<Attachment>();

        var summary = id + "-summary.json";
        Files.writeString(folder.resolve(summary), Summary.of(List.of(history)).json());
        attachments.add(attachment("summary", summary, "application/json"));

        // An archive of the run stores a link as a copy, which would double its size if every attempt had them.
        var evidence = history.judged().verdict() == Verdict.HELD ? List.<Path>of() : report.evidence(history);
        for (var i = 0; i < evidence.size(); i++) {
            var name = evidence.get(i).getFileName().toString();
            var dot = name.lastIndexOf('.');
            var suffix = dot < 0 ? ".txt" : name.substring(dot).replaceAll("[^A-Za-z0-9.]", "_");
            var source = id + "-evidence-" + (i + 1) + suffix;
            link(folder.resolve(source), evidence.get(i));
            attachments.add(attachment(name, source, suffix.equals(".json") ? "application/json" : "text/plain"));
        }
        return attachments;
    }

    /** Allure reads attachments only from its own directory. A hard link puts them there without storing them twice. */
    private static void link(Path link, Path file) throws IOException {
        try {
            Files.createLink(link, file.toRealPath());
        } catch (IOException | UnsupportedOperationException noLinks) {
            Files.copy(file, link);
        }
    }

    private static Attachment attachment(String name, String source, String type) {
        return new Attachment().setName(name).setSource(source).setType(type);
    }

    private static Status status(Verdict verdict) {
        return switch (verdict) {
            case HELD -> Status.PASSED;
            case BROKEN -> Status.FAILED;
            case VOID -> Status.BROKEN;
        };
    }

    /** Converts a history's monotonic timestamp to wall-clock time. */
    private static long epochMillis(History history, long at) {
        return history.began().wallTime().plusNanos(at - history.began().at()).toEpochMilli();
    }
}
