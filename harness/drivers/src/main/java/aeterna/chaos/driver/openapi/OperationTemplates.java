package aeterna.chaos.driver.openapi;

import static aeterna.chaos.driver.openapi.DocumentParts.entries;
import static aeterna.chaos.driver.openapi.DocumentParts.items;

import aeterna.chaos.client.ApiDescription.ApiLimit;
import aeterna.chaos.client.ApiDescription.ApiOperation;
import aeterna.chaos.client.ApiDescription.ApiRequest;
import aeterna.chaos.client.ApiDescription.RecordReference;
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
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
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

    /** The routes without a parameter at their end, by their last word. */
    private final Map<String, List<String>> collections = new HashMap<>();

    /** Most answers are one of a few components. */
    private final Map<String, PromisedFields> fieldsByReference = new HashMap<>();

    OperationTemplates(DocumentParts parts, Collection<String> paths) {
        this.parts = parts;
        paths.stream()
                .map(ApiOperation::routeOf)
                .distinct()
                .forEach(route -> collections
                        .computeIfAbsent(word(StringUtils.substringAfterLast(route, "/")), any -> new ArrayList<>())
                        .add(route));
    }

    private static String word(String name) {
        return name.toLowerCase(Locale.ROOT).replaceAll("[_-]", "");
    }

    List<ApiOperation> of(String path, PathItem item) {
        var operations = new ArrayList<ApiOperation>();
        item.readOperationsMap().forEach((method, operation) -> {
            var fields = PromisedFields.NONE;
            var requests = List.<ApiRequest>of();
            var limits = List.<ApiLimit>of();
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
                var source = new OperationSource(method.name(), path, parameters(item, operation), operation);
                requests = source.requests();
                limits = source.limits();
            } catch (CannotGenerate impossible) {
                obstacle = impossible.getMessage();
            }
            operations.add(
                    new ApiOperation(method.name(), path, obstacle, requests, limits, fields.all(), fields.required()));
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

    private final class OperationSource {
        private final String method;
        private final String path;
        private final Collection<Parameter> parameters;
        private final Optional<RequestBody> body;

        OperationSource(String method, String path, Collection<Parameter> parameters, Operation operation) {
            this.method = method;
            this.path = path;
            this.parameters = parameters;
            body = Optional.ofNullable(operation.getRequestBody())
                    .filter(any -> !method.matches("GET|HEAD"))
                    .map(one -> parts.resolved(one, RequestBody::get$ref, Components::getRequestBodies));
        }

        List<ApiRequest> requests() {
            // A path such as //host/ would take the client's credentials elsewhere.
            if (!path.matches("/(?![/\\\\])[^\\p{Cntrl}$]*") || method.equals("TRACE")) {
                throw new CannotGenerate("its path or method cannot be sent");
            }
            var requests = new LinkedHashMap<List<Object>, ApiRequest>();
            for (var optional : List.of(false, true)) {
                for (var style : ValueStyle.values()) {
                    var request = request(optional, style, Optional.empty());
                    requests.putIfAbsent(
                            List.of(request.path(), request.body(), request.form(), request.headers()), request);
                }
            }
            return Stream.concat(
                            requests.values().stream(),
                            variants().flatMap(BodyVariants::choices).map(this::with))
                    .toList();
        }

        List<ApiLimit> limits() {
            return variants()
                    .flatMap(BodyVariants::limits)
                    .map(limit -> new ApiLimit(limit.rule(), limit.within().map(this::with), with(limit.beyond())))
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

        private ApiRequest with(FieldValue choice) {
            return request(false, ValueStyle.GENERATED, Optional.of(choice));
        }

        private ApiRequest request(boolean optional, ValueStyle style, Optional<FieldValue> choice) {
            var data = new RequestData(parts, this::collection, optional, style != ValueStyle.GENERATED);
            var target = PATH_PARAMETER
                    .matcher(path)
                    .replaceAll(found -> Matcher.quoteReplacement(pathValue(data, found.group(1), found.start())));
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
            choice.ifPresent(one -> one.setIn(tree.orElseThrow().asObject()));
            var text = tree.map(JsonMapper.shared()::writeValueAsString);
            json.ifPresent(type -> headers.put("Content-Type", type.getKey().replace("*/*", "application/json")));
            if (json.isEmpty() && content.containsKey(FORM)) {
                content(data, content.get(FORM), style)
                        .forEachEntry((name, value) -> form.put(name, RequestData.text(value)));
            } else if (json.isEmpty() && !content.isEmpty()) {
                throw new CannotGenerate(
                        "its body is " + content.keySet().iterator().next());
            }
            var chosen = choice.map(FieldValue::described).orElse("");
            return new ApiRequest(optional, chosen, target + query, text, form, headers, data.references());
        }

        private Optional<String> value(RequestData data, Parameter parameter, boolean required) {
            var example = example(parameter.getExample(), parameter.getExamples());
            return data.member(parameter.getName(), parameter.getSchema(), example, required, 1)
                    .filter(value ->
                            required || !(value.isObject() || value.path(0).isObject()))
                    .map(RequestData::text);
        }

        private String pathValue(RequestData data, String name, int position) {
            var parameter = parameters.stream()
                    .filter(one -> "path".equals(one.getIn()) && one.getName().equals(name))
                    .findFirst()
                    .orElseGet(Parameter::new);
            var shape = parts.shape(parameter.getSchema());
            var example = RequestData.first(Stream.concat(
                            Stream.ofNullable(example(parameter.getExample(), parameter.getExamples())),
                            shape.examples()))
                    .filter(JsonNode::isValueNode);
            return RequestData.first(shape.choices())
                    .map(choice -> encoded(RequestData.text(choice)))
                    .filter(choice -> !choice.isEmpty())
                    .orElseGet(() -> data.refer(new RecordReference(
                            collectionInPath(
                                    ApiOperation.routeOf(path.substring(0, path.lastIndexOf('/', position))), name),
                            name,
                            true,
                            example.map(RequestData::text).orElse(""))));
        }

        /** Usually the path before the parameter. That may be no collection, as in {@code /flows/name/{name}}. */
        private String collectionInPath(String before, String parameter) {
            var segment = StringUtils.substringAfterLast(before, "/");
            if (collections.getOrDefault(word(segment), List.of()).contains(before)) {
                return before;
            }
            var owner = Stream.of(RequestData.ID, RequestData.OTHER_NAME)
                    .map(pattern -> pattern.matcher(parameter))
                    .filter(Matcher::matches)
                    .map(found -> found.group(1));
            var byField = word(parameter).endsWith(word(segment).replaceFirst("^by", ""));
            return Stream.concat(owner, Stream.of(parameter))
                    .flatMap(name -> collection(name).stream())
                    .findFirst()
                    .orElse(byField ? StringUtils.substringBeforeLast(before, "/") : before);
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
            if (value instanceof ObjectNode fields
                    && fields.has("id")
                    && ApiOperation.routeOf(path).endsWith("/*")) {
                var own = new RecordReference(
                        StringUtils.substringBeforeLast(ApiOperation.routeOf(path), "/"), "id", false, "");
                fields.set("id", RequestData.typed(fields.get("id").isString() ? "string" : "number", data.refer(own)));
            }
            return value;
        }

        private boolean hasId(JsonNode example) {
            return example.propertyNames().stream().anyMatch(RequestData.ID.asMatchPredicate())
                    || example.valueStream().anyMatch(this::hasId);
        }

        /** Of several collections with that name, the one nearest to this path. A first record cannot refer to one of its own kind. */
        private Optional<String> collection(String name) {
            var word = word(name);
            var route = ApiOperation.routeOf(path);
            var plurals = List.of(word + "s", word + "es", word.replaceFirst("y$", "ies"), word);
            var own = plurals.contains(word(StringUtils.substringAfterLast(route, "/")));
            return plurals.stream()
                    .filter(any -> !word.isEmpty() && !own)
                    .flatMap(plural -> collections.getOrDefault(plural, List.of()).stream())
                    .max(Comparator.comparingInt((String other) ->
                                    StringUtils.getCommonPrefix(other, route).length())
                            .thenComparingInt(other -> -other.length()));
        }
    }

    /** In the order in which they are tried. Generated values come first, because they are new each time. */
    private enum ValueStyle {
        GENERATED,
        FIELD_EXAMPLES,
        WHOLE_EXAMPLE
    }
}
