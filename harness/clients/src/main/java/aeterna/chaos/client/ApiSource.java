package aeterna.chaos.client;

import aeterna.chaos.client.ApiDescription.ApiOperation;
import aeterna.chaos.model.Problem;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;

/**
 * A client's {@code openapi} key.
 *
 * @param document empty if the application serves it
 * @param path where the application does; otherwise empty
 * @param skip patterns of the operations that the user leaves out
 * @param writes whether operations that change data are called
 */
public record ApiSource(
        Optional<ApiDescription> document, String path, Optional<String> basePath, List<String> skip, boolean writes) {

    /**
     * The document as it is now.
     *
     * @param get returns the body of a path of the application
     */
    public ApiDescription load(UnaryOperator<String> get) {
        return document.orElseGet(() -> ApiDescription.read("GET " + path, get.apply(path), basePath));
    }

    /** Whether the user leaves it out. */
    public boolean skips(ApiOperation operation) {
        return skip.stream().anyMatch(pattern -> matches(pattern, operation));
    }

    /** Throws a {@link Problem} if an entry of {@code skip} would have no effect. */
    public void requireSkipsMatch(ApiDescription api) {
        for (var pattern : skip) {
            if (api.operations().stream().noneMatch(operation -> matches(pattern, operation))) {
                throw new Problem(
                        "'" + pattern + "' under 'openapi.skip' matches no operation",
                        "Write it as results do, such as '" + api.operations().get(0) + "'. * matches any text.");
            }
        }
    }

    private static boolean matches(String pattern, ApiOperation operation) {
        return (pattern.startsWith("/") ? operation.path() : operation.toString())
                .matches(Pattern.quote(pattern).replace("*", "\\E.*\\Q"));
    }
}
