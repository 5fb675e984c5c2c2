package aeterna.chaos.driver.openapi;

import aeterna.chaos.client.ApiDescription;
import aeterna.chaos.client.ApiDescription.ApiOperation;
import aeterna.chaos.client.ApiDocumentReader;
import aeterna.chaos.model.Problem;
import aeterna.chaos.model.Words;
import aeterna.chaos.yaml.Yaml;
import io.swagger.v3.oas.models.OpenAPI;
import io.swagger.v3.oas.models.PathItem;
import io.swagger.v3.parser.OpenAPIV3Parser;
import io.swagger.v3.parser.core.models.ParseOptions;
import io.swagger.v3.parser.util.DeserializationUtils;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;

/** Reads OpenAPI 3.0 and 3.1. The parser resolves no reference, so it opens no file and no connection. */
public final class OpenApiReader implements ApiDocumentReader {
    static final int MOST_OPERATIONS = 2000;

    /** Published documents have many small flaws. Only those that would hide or distort operations make one invalid. */
    private static final Pattern BROKEN_STRUCTURE = Pattern.compile(
            "attribute paths(\\.'[^']*'(\\(\\w+\\)|\\.\\w+)?(\\.(parameters|requestBody|responses))?|\\./\\S*)? is not of type .*");

    private static final Pattern PLACE = Pattern.compile("'([^']*)'|[^.'()]+");
    private static final Pattern ANCHOR = Pattern.compile("[\\s\\[{,:]&[^\\s&]");
    private static final String FIX = "Correct the OpenAPI document.";

    /** For {@link java.util.ServiceLoader}. */
    public OpenApiReader() {
        DeserializationUtils.getOptions().setMaxYamlCodePoints(ApiDescription.MOST_BYTES);
    }

    @Override
    public ApiDescription read(String name, String text, Optional<String> basePath) {
        var api = parse(name, text);
        var paths = new LinkedHashMap<String, PathItem>();
        var base = basePath.orElseGet(() -> serverPath(api)).replaceFirst("/+$", "");
        api.getPaths().forEach((path, item) -> paths.put(base + path, item));
        var count = paths.values().stream()
                .mapToInt(item -> item.readOperations().size())
                .sum();
        if (count == 0 || count > MOST_OPERATIONS) {
            throw new Problem(
                    name + " has " + count + " operations",
                    "A client takes 1 to " + MOST_OPERATIONS + ", which must be in one file.");
        }
        var operations = new OperationTemplates(new DocumentParts(api), new RecordRoutes(paths));
        var all = new LinkedHashMap<String, ApiOperation>();
        paths.forEach((path, item) ->
                operations.of(path, item).forEach(operation -> all.putIfAbsent(operation.identity(), operation)));
        return new ApiDescription(
                List.copyOf(all.values()),
                api.getComponents() != null && api.getComponents().getSecuritySchemes() != null);
    }

    private static OpenAPI parse(String name, String text) {
        if (ANCHOR.matcher(text).find()) {
            // This refuses aliases that the library would expand without end.
            var _ = Yaml.parse(name, text);
        }
        var options = new ParseOptions();
        options.setResolve(false);
        options.setValidateInternalRefs(false);
        var result = new OpenAPIV3Parser().readContents(text, List.of(), options);
        var messages = Objects.requireNonNullElse(result.getMessages(), List.<String>of());
        var api = result.getOpenAPI();
        var flaw = messages.stream().filter(BROKEN_STRUCTURE.asMatchPredicate()).findFirst();
        if (api != null && api.getPaths() != null && flaw.isEmpty()) {
            return api;
        }
        // The library has no line numbers. This throws for a syntax error.
        var root = Yaml.parse(name, text);
        root.requireReadable();
        if (!root.textAt("openapi").orElse("").matches("3\\.[01](\\..*)?")) {
            throw root.atOrSelf(root.has("swagger") ? "swagger" : "openapi")
                    .problem(
                            "this is not an OpenAPI 3.0 or 3.1 document",
                            root.has("swagger")
                                    ? "Convert it from Swagger 2, for example with swagger2openapi."
                                    : "It must have a key such as openapi: 3.1.0.");
        }
        var reason = flaw.or(() -> messages.stream().filter(any -> api == null).findFirst())
                .orElse("attribute paths is missing");
        throw place(root, reason).problem(Words.shortened(reason, 200), FIX);
    }

    /** The value that the parser names, as in {@code attribute paths.'/orders'(get).parameters is not of type `array`}. */
    private static Yaml place(Yaml root, String message) {
        var place = root;
        for (var step : PLACE.matcher(message.replaceAll("^attribute | is .*", ""))
                .results()
                .toList()) {
            place = place.atOrSelf(Objects.requireNonNullElse(step.group(1), step.group()));
        }
        return place;
    }

    /** The host is dropped, because a client talks only to its own Service. */
    private static String serverPath(OpenAPI api) {
        if (api.getServers() == null || api.getServers().isEmpty()) {
            return "";
        }
        var server = api.getServers().get(0);
        var url = Objects.toString(server.getUrl(), "");
        for (var variable : DocumentParts.entries(server.getVariables()).entrySet()) {
            url = url.replace(
                    "{" + variable.getKey() + "}",
                    Objects.toString(variable.getValue().getDefault(), ""));
        }
        return url.replaceFirst("^([^/]*//)?[^/]*", "");
    }
}
