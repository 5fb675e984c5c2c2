package aeterna.chaos.driver.openapi;

import static aeterna.chaos.driver.openapi.DocumentParts.entries;
import static aeterna.chaos.driver.openapi.DocumentParts.items;

import aeterna.chaos.client.ApiDescription.ApiLimit;
import aeterna.chaos.client.ApiDescription.ApiOperation;
import aeterna.chaos.client.ApiDescription.ApiRequest;
import aeterna.chaos.client.ApiDescription.RecordReference;
import aeterna.chaos.client.Placeholder;
import aeterna.chaos.driver.openapi.BodyVariants.FieldValue;
import io.swagger.v3.oas.models.Components;
import io.swagger.v3.oas.models.Operation;
import io.swagger.v3.oas.models.PathItem;
import io.swagger.v3.oas.models.examples.Example;
import io.swagger.v3.oas.models.media.Content;
import io.swagger.v3.oas.models.media.MediaType;
import io.swagger.v3.oas.models.media.Schema;
import io.swagger.v3.oas.models.parameters.Parameter;
import io.swagger.v3.oas.models.parameters.RequestBody;
import io.swagger.v3.oas.models.responses.ApiResponse;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collection;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.commons.lang3.StringUtils;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** Derives the requests of each operation: with and without its optional fields, from generated values and from examples. */
final class OperationTemplates {
    private static final Pattern PATH_PARAMETER = Pattern.compile("\\{([^}]*)}");
    private static final Pattern ENCODED_PLACEHOLDER = Pattern.compile("%24%7B(\\w+)%7D");

    /** Only the server can make up a valid value for these. */
    private static final Pattern OPAQUE =
            Pattern.compile("(?i).*(cursor|token|after|before|sort|order|fields|filter|include|expand).*");

    private static final Pattern RESERVED_HEADER =
            Pattern.compile("(?i)accept|authorization|cookie|host|content-.*|transfer-encoding|connection|upgrade");
    private static final String FORM = "application/x-www-form-urlencoded";

    private final DocumentParts parts;
    private final RecordRoutes routes;

    /** Most answers are one of a few components. */
    private final Map<String, PromisedFields> fieldsByReference = new HashMap<>();

    OperationTemplates(DocumentParts parts, RecordRoutes routes) {
        this.parts = parts;
        this.routes = routes;
    }

    List<ApiOperation> of(String path, PathItem item) {
        var operations = new ArrayList<ApiOperation>();
        item.readOperationsMap().forEach((method, operation) -> {
            var fields = PromisedFields.NONE;
            var requests = List.<ApiRequest>of();
            var limits = List.<ApiLimit>of();
            var fallbacks = List.<ApiRequest>of();
            var collection = routes.createdBy(method.name(), path, operation);
            var obstacle = "";
            try {
                var answer = answer(operation);
                fields = answer.flatMap(DocumentParts::json)
                        .map(type -> fields(type.getValue()))
                        .orElse(fields);
                if (answer.filter(types -> types.containsKey("text/event-stream"))
                        .isPresent()) {
                    throw new CannotGenerate("its answer is a stream");
                }
                var source =
                        new OperationSource(method.name(), path, collection, parameters(item, operation), operation);
                var plainest = source.plainest();
                requests = source.requests(plainest);
                fallbacks = source.fallbacks(requests);
                limits = source.limits(plainest);
            } catch (CannotGenerate impossible) {
                obstacle = impossible.getMessage();
            }
            operations.add(new ApiOperation(
                    method.name(),
                    path,
                    collection,
                    obstacle,
                    requests,
                    fallbacks,
                    limits,
                    fields.all(),
                    fields.required()));
        });
        return operations;
    }

    private Optional<Content> answer(Operation operation) {
        return entries(operation.getResponses()).entrySet().stream()
                .filter(response -> response.getKey().startsWith("2"))
                .map(response -> parts.resolved(response.getValue(), ApiResponse::get$ref, Components::getResponses))
                .flatMap(response -> Stream.ofNullable(response.getContent()))
                .findFirst();
    }

    private PromisedFields fields(MediaType answer) {
        Schema<?> schema = answer.getSchema();
        return schema == null || schema.get$ref() == null
                ? PromisedFields.of(schema, parts)
                : fieldsByReference.computeIfAbsent(schema.get$ref(), any -> PromisedFields.of(schema, parts));
    }

    /** Those of the operation replace those of its path. */
    private Collection<Parameter> parameters(PathItem item, Operation operation) {
        var all = new LinkedHashMap<String, Parameter>();
        Stream.concat(items(item.getParameters()).stream(), items(operation.getParameters()).stream())
                .map(parameter -> parts.resolved(parameter, Parameter::get$ref, Components::getParameters))
                .filter(parameter -> parameter.getName() != null)
                .forEach(parameter -> all.put(parameter.getIn() + " " + parameter.getName(), parameter));
        return all.values();
    }

    private Object example(Object single, Map<String, Example> several) {
        return single != null
                ? single
                : entries(several).values().stream()
                        .filter(example ->
                                example.get$ref() == null || example.get$ref().startsWith("#"))
                        .findFirst()
                        .map(example -> parts.resolved(example, Example::get$ref, Components::getExamples))
                        .map(Example::getValue)
                        .orElse(null);
    }

    private static String encoded(String template) {
        return ENCODED_PLACEHOLDER
                .matcher(URLEncoder.encode(template, StandardCharsets.UTF_8).replace("+", "%20"))
                .replaceAll("\\${$1}");
    }

    /** @param body kept, because a large document has thousands of variants, and a copy costs less than generating each */
    private record GeneratedRequest(ApiRequest request, Optional<JsonNode> body) {
        ApiRequest with(FieldValue choice) {
            var fields = body.orElseThrow().asObject().deepCopy();
            choice.setIn(fields);
            return new ApiRequest(
                    request.optionalFields(),
                    choice.described(),
                    request.path(),
                    Optional.of(JsonMapper.shared().writeValueAsString(fields)),
                    request.form(),
                    request.headers(),
                    request.references());
        }
    }

    private final class OperationSource {
        private final String method;
        private final String path;
        private final String route;
        private final String collection;
        private final Collection<Parameter> parameters;
        private final Optional<RequestBody> body;

        OperationSource(
                String method, String path, String collection, Collection<Parameter> parameters, Operation operation) {
            this.method = method;
            this.path = path;
            route = ApiOperation.routeOf(path);
            this.collection = collection;
            this.parameters = parameters;
            body = Optional.ofNullable(operation.getRequestBody())
                    .filter(any -> !method.matches("GET|HEAD"))
                    .map(one -> parts.resolved(one, RequestBody::get$ref, Components::getRequestBodies));
        }

        GeneratedRequest plainest() {
            // A path such as //host/ would take the client's credentials elsewhere.
            if (!path.matches("/(?![/\\\\])[^\\p{Cntrl}$]*") || method.equals("TRACE")) {
                throw new CannotGenerate("its path or method cannot be sent");
            }
            return generate(false, ValueStyle.GENERATED);
        }

        List<ApiRequest> requests(GeneratedRequest plainest) {
            var requests = new LinkedHashMap<List<Object>, ApiRequest>();
            for (var optional : List.of(false, true)) {
                for (var style : EnumSet.range(ValueStyle.GENERATED, ValueStyle.WHOLE_EXAMPLE)) {
                    var request = (optional || style != ValueStyle.GENERATED ? generate(optional, style) : plainest)
                            .request();
                    requests.putIfAbsent(
                            List.of(request.path(), request.body(), request.form(), request.headers()), request);
                }
            }
            var chosen = variants().flatMap(all -> all.choices().map(plainest::with));
            return Stream.concat(requests.values().stream(), chosen).toList();
        }

        List<ApiRequest> fallbacks(List<ApiRequest> requests) {
            var data = new RequestData(parts, routes, route, ValueStyle.GUESSED);
            var guessed = generate(data, false, ValueStyle.GUESSED).request();
            var last = lastParameter();
            // A name in place of a number could be the id of another record.
            var byName = Stream.of(guessed)
                    .filter(_ ->
                            parts.shape(pathParameter(last).getSchema()).type().equals("string"))
                    .flatMap(request -> FallbackRequests.withOtherIds(request, last));
            return Stream.of(Stream.of(guessed), byName, otherBodies(data, guessed))
                    .flatMap(some -> some)
                    .distinct()
                    .filter(request -> !requests.contains(request))
                    .toList();
        }

        private Stream<ApiRequest> otherBodies(RequestData data, ApiRequest request) {
            var type = body.map(RequestBody::getContent)
                    .flatMap(DocumentParts::json)
                    .map(Map.Entry::getValue);
            if (type.isPresent()
                    && content(data, type.get(), ValueStyle.GUESSED) instanceof ObjectNode least
                    && content(data.withOptionalFields(), type.get(), ValueStyle.GUESSED) instanceof ObjectNode most) {
                var choices = new BodyVariants(parts.shape(type.get().getSchema()), parts).choices();
                return FallbackRequests.withOtherBodies(request, least, most, choices, data.references());
            }
            return Stream.empty();
        }

        List<ApiLimit> limits(GeneratedRequest plainest) {
            return variants()
                    .flatMap(BodyVariants::limits)
                    .map(limit -> new ApiLimit(
                            limit.rule(), limit.within().map(plainest::with), plainest.with(limit.beyond())))
                    .toList();
        }

        /** Only a POST with a JSON object has any. */
        private Stream<BodyVariants> variants() {
            return body
                    .filter(_ -> method.equals("POST"))
                    .map(RequestBody::getContent)
                    .flatMap(DocumentParts::json)
                    .stream()
                    .map(type -> parts.shape(type.getValue().getSchema()))
                    .filter(shape -> shape.type().equals("object"))
                    .map(shape -> new BodyVariants(shape, parts));
        }

        private GeneratedRequest generate(boolean optional, ValueStyle style) {
            var data = new RequestData(parts, routes, route, style);
            return generate(optional ? data.withOptionalFields() : data, optional, style);
        }

        private GeneratedRequest generate(RequestData data, boolean optional, ValueStyle style) {
            var target = PATH_PARAMETER
                    .matcher(path)
                    .replaceAll(
                            found -> Matcher.quoteReplacement(pathValue(data, style, found.group(1), found.start())));
            var query = new StringJoiner("&", target.contains("?") ? "&" : "?", "").setEmptyValue("");
            var headers = new HashMap<>(Map.of("Accept", "application/json, */*;q=0.8"));
            for (var parameter : parameters) {
                var name = parameter.getName();
                var required = Boolean.TRUE.equals(parameter.getRequired());
                if ("query".equals(parameter.getIn())
                        && (required || !OPAQUE.matcher(name).matches())) {
                    value(data, parameter, required)
                            .ifPresent(value -> query.add(encoded(name) + "=" + encoded(value)));
                } else if ("header".equals(parameter.getIn())
                        && required
                        && name.matches("[\\w-]+")
                        && !RESERVED_HEADER.matcher(name).matches()) {
                    value(data, parameter, true)
                            .filter(value -> value.matches("[ -~]*"))
                            .ifPresent(value -> headers.put(name, value));
                }
            }
            var form = new LinkedHashMap<String, String>();
            var content = body.map(RequestBody::getContent).orElseGet(Content::new);
            var json = DocumentParts.json(content);
            var tree = json.map(type -> content(data, type.getValue(), style));
            var text = tree.map(JsonMapper.shared()::writeValueAsString);
            json.ifPresent(type -> headers.put("Content-Type", type.getKey().replace("*/*", "application/json")));
            if (json.isEmpty() && content.containsKey(FORM)) {
                content(data, content.get(FORM), style)
                        .forEachEntry((name, value) -> form.put(name, RequestData.text(value)));
            } else if (json.isEmpty() && !content.isEmpty()) {
                throw new CannotGenerate(
                        "its body is " + content.keySet().iterator().next());
            }
            return new GeneratedRequest(
                    new ApiRequest(optional, "", target + query, text, form, headers, data.references()), tree);
        }

        private Optional<String> value(RequestData data, Parameter parameter, boolean required) {
            var example = example(parameter.getExample(), parameter.getExamples());
            return data.member(parameter.getName(), parameter.getSchema(), example, required, 1)
                    .filter(value ->
                            required || !(value.isObject() || value.path(0).isObject()))
                    .map(RequestData::text);
        }

        /** Empty if its path has none. */
        private String lastParameter() {
            return StringUtils.substringBefore(StringUtils.substringAfterLast(path, "{"), "}");
        }

        private Parameter pathParameter(String name) {
            return parameters.stream()
                    .filter(one -> "path".equals(one.getIn()) && one.getName().equals(name))
                    .findFirst()
                    .orElseGet(Parameter::new);
        }

        private String pathValue(RequestData data, ValueStyle style, String name, int position) {
            var before = ApiOperation.routeOf(path.substring(0, path.lastIndexOf('/', position)));
            var guessing = style == ValueStyle.GUESSED;
            // The fallback is for an operation that adds something to an existing record of that name.
            if (before.equals(collection) && !guessing) {
                return Placeholder.LETTERS.toString();
            }
            var parameter = pathParameter(name);
            var shape = parts.shape(parameter.getSchema());
            var example = RequestData.first(Stream.concat(
                            Stream.ofNullable(example(parameter.getExample(), parameter.getExamples())),
                            shape.examples()))
                    .filter(JsonNode::isValueNode);
            return RequestData.first(shape.choices())
                    .map(choice -> encoded(RequestData.text(choice)))
                    .filter(choice -> !choice.isEmpty())
                    .orElseGet(() -> data.refer(new RecordReference(
                            guessing ? routes.guessedInPath(before, name, route) : routes.inPath(before, name, route),
                            name,
                            true,
                            example.map(RequestData::text).orElse(""))));
        }

        private JsonNode content(RequestData data, MediaType type, ValueStyle style) {
            var shape = parts.shape(type.getSchema());
            var example = RequestData.first(Stream.concat(
                            Stream.ofNullable(example(type.getExample(), type.getExamples())), shape.examples()))
                    // Its ids would name the records of others.
                    .filter(whole -> style == ValueStyle.WHOLE_EXAMPLE && whole.isContainer() && !hasId(whole));
            if (example.isPresent()) {
                return example.get();
            }
            var value = shape.parts().isEmpty()
                    ? JsonMapper.shared().createObjectNode()
                    : data.member("", type.getSchema(), null, true, 0).orElseThrow();
            if (value instanceof ObjectNode fields) {
                repeatPath(data, fields);
            }
            return value;
        }

        /** Another id or name than the path has would rename the record, or contradict the path. */
        private void repeatPath(RequestData data, ObjectNode fields) {
            var own = new HashMap<String, String>();
            if (fields.has("id") && route.endsWith("/*") && !route.equals(collection + "/*")) {
                own.put(
                        "id",
                        data.refer(new RecordReference(StringUtils.substringBeforeLast(route, "/"), "id", false, "")));
            }
            data.references().forEach((name, reference) -> {
                var innermost = reference.field().equals(lastParameter());
                // A plain word, such as name, belongs to the innermost record.
                Stream.of(reference.field(), reference.lastWord())
                        .filter(field -> reference.inPath() && collection.isEmpty() && fields.has(field))
                        .filter(field -> innermost || !field.equals(reference.lastWord()))
                        .forEach(field -> own.putIfAbsent(field, "${" + name + "}"));
            });
            own.forEach((field, template) ->
                    fields.set(field, RequestData.typed(fields.get(field).isString() ? "string" : "number", template)));
        }

        private boolean hasId(JsonNode example) {
            return example.propertyNames().stream().anyMatch(RequestData.ID.asMatchPredicate())
                    || example.valueStream().anyMatch(this::hasId);
        }
    }
}
