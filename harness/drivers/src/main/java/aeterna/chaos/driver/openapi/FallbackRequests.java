package aeterna.chaos.driver.openapi;

import aeterna.chaos.client.ApiDescription.ApiRequest;
import aeterna.chaos.client.ApiDescription.RecordReference;
import aeterna.chaos.driver.openapi.BodyVariants.FieldValue;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** Guesses at rules that documents leave out: a field that is not optional after all, a value of an enum, or another form of an id. */
final class FallbackRequests {
    private static final int MOST_FIELDS = 8;
    private static final int MOST_CHOICES = 4;

    /** What a path may want in place of the id that its parameter suggests. */
    private static final List<String> OTHER_IDS = List.of("full_name", "fullName", "name");

    private FallbackRequests() {}

    /** The same request, with other names for the record that the last parameter of its path refers to. */
    static Stream<ApiRequest> withOtherIds(ApiRequest request, String parameter) {
        return request.references().entrySet().stream()
                .filter(one -> one.getValue().inPath() && one.getValue().field().equals(parameter))
                .flatMap(one -> OTHER_IDS.stream().map(field -> {
                    var references = new HashMap<>(request.references());
                    references.put(
                            one.getKey(), new RecordReference(one.getValue().collection(), field, true, ""));
                    return copy(request, request.body(), references);
                }));
    }

    /**
     * Bodies between the least and the most that the document allows.
     *
     * @param references those of the request and of both bodies
     */
    static Stream<ApiRequest> withOtherBodies(
            ApiRequest request,
            ObjectNode least,
            ObjectNode most,
            Stream<FieldValue> choices,
            Map<String, RecordReference> references) {
        var oneMore = most.propertyStream()
                .filter(field -> !least.has(field.getKey()))
                .limit(MOST_FIELDS)
                .map(field -> least.deepCopy().set(field.getKey(), field.getValue()));
        var chosen = choices.filter(choice ->
                        least.has(choice.field()) && !choice.value().equals(Optional.of(least.get(choice.field()))))
                .limit(MOST_CHOICES)
                .flatMap(choice -> Stream.of(least, most).map(body -> {
                    var copy = body.deepCopy();
                    choice.setIn(copy);
                    return copy;
                }));
        return Stream.of(oneMore, Stream.of(most), chosen)
                .flatMap(bodies -> bodies)
                .map(body -> copy(request, Optional.of(JsonMapper.shared().writeValueAsString(body)), references));
    }

    /** A reference that it does not use would make it wait for a record. */
    private static ApiRequest copy(ApiRequest request, Optional<String> body, Map<String, RecordReference> references) {
        var text = request.path() + body + request.form() + request.headers();
        var used = new HashMap<>(references);
        used.keySet().removeIf(name -> !text.contains("${" + name + "}"));
        return new ApiRequest(false, "", request.path(), body, request.form(), request.headers(), used);
    }
}
