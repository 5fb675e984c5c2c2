package aeterna.chaos.client.http;

import aeterna.chaos.client.Placeholder;
import aeterna.chaos.client.http.ApiCaller.SentCall;
import aeterna.chaos.client.http.ApiScope.CallRole;
import aeterna.chaos.model.OperationResult;
import aeterna.chaos.model.OperationResult.CallOutcome;
import aeterna.chaos.model.Words;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/** What the successful answers to one request had in common: their documented fields, and the values of a record that stayed. */
final class ApiBaseline {
    private static final int LONGEST_VALUE = 40;

    private final ApiCall call;
    private final List<String> usualFields;

    /** The fields that kept their values each time. Empty until the first answer. */
    private Optional<Set<String>> steadyFields = Optional.empty();

    private HttpAnswer firstAnswer = HttpAnswer.NONE;

    ApiBaseline(ApiCall call) {
        this.call = call;
        usualFields = new ArrayList<>(call.operation.fields());
    }

    void learn(SentCall sent) {
        var json = sent.answer().json();
        usualFields.removeIf(field -> !AnswerFields.has(json, field));
        if (steadyFields.isEmpty()) {
            firstAnswer = sent.answer();
            steadyFields = Optional.of(new TreeSet<>(ownFields(earlier(sent))));
        }
        var was = earlier(sent);
        var now = record(sent.answer());
        steadyFields.orElseThrow().removeIf(field -> !now.has(field) || differs(was.path(field), now.get(field)));
    }

    /** The result of a successful request after the fault. */
    OperationResult judge(SentCall sent, ApiChanges changes) {
        return Stream.concat(lostFields(sent.answer().json(), changes), changedValues(sent, changes))
                .min(Comparator.comparing(result -> result.outcome() != CallOutcome.WRONG))
                .orElse(sent.result());
    }

    private Stream<OperationResult> lostFields(JsonNode answer, ApiChanges changes) {
        var unpromised = changes.unpromised(call.operation);
        return usualFields.stream()
                .filter(field -> AnswerFields.lacks(answer, field))
                .flatMap(field -> unpromised.contains(field)
                        ? changes.movedTo(call.operation, field).map(other -> moved(field, other)).stream()
                        : Stream.of(lost(field)));
    }

    private OperationResult moved(String field, String other) {
        return call.result(
                CallOutcome.WRONG,
                "'" + AnswerFields.shown(field) + "' has become '" + AnswerFields.shown(other)
                        + "', where existing clients do not find it");
    }

    private OperationResult lost(String field) {
        // The same request creates the same record, so its optional fields do not depend on other data.
        var certain = call.role == CallRole.CREATE
                || call.operation.route().endsWith("*")
                || call.operation.requiredFields().contains(field);
        return call.result(
                certain ? CallOutcome.WRONG : CallOutcome.DIFFERED,
                "the answer lacks '" + AnswerFields.shown(field) + "', which the document promises");
    }

    private Stream<OperationResult> changedValues(SentCall sent, ApiChanges changes) {
        var was = earlier(sent);
        var now = record(sent.answer());
        return steadyFields.orElse(Set.of()).stream()
                .filter(field -> was.has(field) && now.has(field) && differs(was.get(field), now.get(field)))
                .filter(field -> !changes.mayChange(field, was.get(field).asString("")))
                .map(field -> call.operation.safe()
                        ? call.result(
                                RecordFields.namesState(field) ? CallOutcome.DIFFERED : CallOutcome.WRONG,
                                "'" + field + "' was " + shown(was.get(field)) + ", and is now "
                                        + shown(now.get(field)))
                        : call.result(CallOutcome.WRONG, "it overwrites '" + field + "', which it does not send"));
    }

    /** A read is compared with the first one of its record, and a change with the answer before it. */
    private JsonNode earlier(SentCall sent) {
        return record(call.operation.safe() ? firstAnswer : sent.beforeChange());
    }

    /** The fields whose values the client chose. Others, such as times, may change by themselves. */
    private List<String> ownFields(JsonNode record) {
        if (!call.answersWithRecord()) {
            return List.of();
        }
        var collection = call.subject().orElseThrow().getValue().collection();
        var sent = call.pinned.map(records -> records.sentNames(collection)).orElse(Set.of());
        return record.propertyNames().stream()
                .filter(field -> record.get(field).isValueNode())
                .filter(field -> call.operation.safe()
                        ? sent.contains(field)
                        : Placeholder.LETTERS
                                .shape()
                                .matcher(record.get(field).asString(""))
                                .find())
                .toList();
    }

    private static JsonNode record(HttpAnswer answer) {
        var json = answer.json();
        return json.path("data").isObject() && !json.has("id") ? json.get("data") : json;
    }

    private static boolean differs(JsonNode was, JsonNode now) {
        return !RecordFields.canonical(was.asString("")).equals(RecordFields.canonical(now.asString("")));
    }

    private static String shown(JsonNode value) {
        return Words.shortened(value.toString(), LONGEST_VALUE);
    }
}
