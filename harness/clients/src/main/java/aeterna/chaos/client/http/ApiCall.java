package aeterna.chaos.client.http;

import aeterna.chaos.client.ApiDescription.ApiOperation;
import aeterna.chaos.client.ApiDescription.ApiRequest;
import aeterna.chaos.client.ApiDescription.RecordReference;
import aeterna.chaos.client.ExpectedAnswer;
import aeterna.chaos.client.http.ApiScope.CallRole;
import aeterna.chaos.model.OperationResult;
import aeterna.chaos.model.OperationResult.CallOutcome;
import java.util.Comparator;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/** One generated request of an operation. */
final class ApiCall {
    /** The document says what an answer must have, so the usual comparison of answers is off. */
    private static final HttpStep.ResponseCheck ANY_SUCCESS =
            new HttpStep.ResponseCheck(ExpectedAnswer.SUCCESS, Optional.empty(), Map.of());

    final ApiOperation operation;
    final ApiRequest request;
    final CallRole role;
    final ApiBaseline baseline;

    /** The only records that it addresses; empty if it takes any. */
    final Optional<KnownRecords> pinned;

    /** The failure that a spot check has confirmed, until the request works again. */
    Optional<OperationResult> confirmedFailure = Optional.empty();

    private final String variant;

    ApiCall(ApiOperation operation, ApiRequest request, CallRole role) {
        var variant = request.choice().isEmpty() ? "" : "with " + request.choice();
        this(
                operation,
                request,
                role,
                Optional.empty(),
                request.optionalFields() ? "with its optional fields" : variant);
    }

    private ApiCall(
            ApiOperation operation, ApiRequest request, CallRole role, Optional<KnownRecords> pinned, String variant) {
        this.pinned = pinned;
        this.variant = variant;
        this.operation = operation;
        this.request = request;
        this.role = role;
        baseline = new ApiBaseline(this);
    }

    /** The same request for those records. */
    ApiCall pinnedTo(KnownRecords records, String described) {
        return new ApiCall(operation, request, role, Optional.of(records), described);
    }

    /** The same request with that template in place of a reference in its path. */
    ApiCall withId(String reference, String template) {
        var path = request.path().replace("${" + reference + "}", template);
        return new ApiCall(
                operation,
                new ApiRequest(
                        request.optionalFields(),
                        request.choice(),
                        path,
                        request.body(),
                        request.form(),
                        request.headers(),
                        request.references()),
                role);
    }

    /** What tells it from the operation's plainest request; empty for that one. */
    String variant() {
        return variant;
    }

    /** @param clientHeaders they take precedence over generated ones */
    HttpStep step(Set<String> clientHeaders, Map<String, Capture> saves) {
        var headers = new TreeMap<String, String>(String.CASE_INSENSITIVE_ORDER);
        headers.putAll(request.headers());
        clientHeaders.stream()
                .filter(name -> !name.equalsIgnoreCase("Content-Type"))
                .forEach(headers::remove);
        return new HttpStep(
                operation.method(),
                request.path(),
                request.body(),
                request.form(),
                headers,
                Optional.of(ANY_SUCCESS),
                saves);
    }

    /** The innermost record that its path names, with the name of its placeholder. */
    Optional<Map.Entry<String, RecordReference>> subject() {
        return request.references().entrySet().stream()
                .filter(reference -> reference.getValue().inPath())
                .max(Comparator.comparingInt(
                        reference -> reference.getValue().collection().length()));
    }

    /** Whether its path names that record below another one. */
    boolean hasParentInPath(RecordReference record) {
        return record.inPath()
                && request.references().values().stream()
                        .anyMatch(
                                parent -> parent.inPath() && record.collection().startsWith(parent.collection() + "/"));
    }

    /** Whether its path ends with a record's id. A request below a record, such as an action, answers with something else. */
    boolean answersWithRecord() {
        return subject().isPresent() && operation.route().endsWith("*");
    }

    OperationResult result(CallOutcome outcome, String text) {
        return new OperationResult(operation.toString(), variant, outcome, text);
    }
}
