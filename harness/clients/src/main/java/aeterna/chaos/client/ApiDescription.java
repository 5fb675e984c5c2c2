package aeterna.chaos.client;

import aeterna.chaos.model.Problem;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.ServiceLoader;
import java.util.Set;

/**
 * What a client needs of an OpenAPI document. It is plain data, so that a probe needs no parser.
 *
 * @param secured whether the document asks for credentials
 */
public record ApiDescription(List<ApiOperation> operations, boolean secured) {
    /** The limit for a document's text. */
    public static final int MOST_BYTES = 8 << 20;

    /** The limit for an operation's requests with a {@linkplain ApiRequest#choice choice}. */
    public static final int MOST_CHOICES = 12;

    /** The segment of a field's path that stands for the elements of a list. */
    public static final String ELEMENTS = "[]";

    /**
     * One method of one path.
     *
     * @param collection the route of the records that it may create; empty if it creates none
     * @param obstacle why no request could be generated; otherwise empty
     * @param requests the alternatives, the most promising first
     * @param fallbacks guesses at what the document does not say, for the case that none of the requests works
     * @param limits those of the fields in its body
     * @param fields the paths of the fields that a successful answer may have, such as {@code items.[].id}
     * @param requiredFields those that it must have
     */
    public record ApiOperation(
            String method,
            String path,
            String collection,
            String obstacle,
            List<ApiRequest> requests,
            List<ApiRequest> fallbacks,
            List<ApiLimit> limits,
            List<String> fields,
            Set<String> requiredFields) {

        /** The same for any two spellings of one path. */
        public static String routeOf(String path) {
            return path.replaceAll("\\{[^}]*}", "*").replaceFirst("/$", "");
        }

        public String route() {
            return routeOf(path);
        }

        /** What identifies it in another version of the document. */
        public String identity() {
            return method + " " + route();
        }

        /** The values of enums that have a request of their own. */
        public List<String> choices() {
            return requests.stream()
                    .map(ApiRequest::choice)
                    .filter(choice -> !choice.isEmpty())
                    .toList();
        }

        /** Whether its method promises to change nothing. */
        public boolean safe() {
            return List.of("GET", "HEAD", "OPTIONS").contains(method);
        }

        /** Whether it reads one record of what that operation creates. */
        public boolean readsRecordOf(ApiOperation creation) {
            return method.equals("GET") && !creation.collection.isEmpty() && route().equals(creation.collection + "/*");
        }

        /** The parameter at the end of its path, if that gives a new record its name. */
        public Optional<String> newName() {
            return Optional.of(path)
                    .filter(_ -> !collection.isEmpty() && !collection.equals(route()))
                    .map(text -> text.substring(text.lastIndexOf('{') + 1, text.lastIndexOf('}')));
        }

        @Override
        public String toString() {
            return method + " " + path;
        }
    }

    /**
     * The templates of a request. They may have {@code ${letters}}, a {@link FreshValue}, or the name of a reference.
     *
     * @param choice the one value in which it differs from the request with the required fields, such as {@code status=paid}; otherwise
     *     empty
     * @param path with the query
     */
    public record ApiRequest(
            boolean optionalFields,
            String choice,
            String path,
            Optional<String> body,
            Map<String, String> form,
            Map<String, String> headers,
            Map<String, RecordReference> references) {
        /** The choice of that value for a field. */
        public static String choiceOf(String field, String value) {
            return field + "=" + value;
        }
    }

    /**
     * A limit of one field. Its requests are sent only if a release changes it, because extreme values can overflow an application's sums.
     *
     * @param rule the same in two documents only if they have the same limit
     * @param within the request with the last value that it allows
     * @param beyond the request with the first value that it refuses
     */
    public record ApiLimit(String rule, Optional<ApiRequest> within, ApiRequest beyond) {}

    /**
     * The id of a record that must exist.
     *
     * @param collection the route that creates or lists such records
     * @param field what the document calls the id
     * @param example the document's own value; may be empty
     */
    public record RecordReference(String collection, String field, boolean inPath, String example) {
        /** The parameter {@code order_slug} may be called {@code slug} in the record. */
        public String lastWord() {
            return field.replaceFirst(".*([_-]|(?<=[a-z])(?=[A-Z]))", "").toLowerCase(Locale.ROOT);
        }
    }

    /** Parses a document with the reader on the class path. */
    public static ApiDescription read(String name, String text, Optional<String> basePath) {
        if (text.length() > MOST_BYTES) {
            throw tooLarge(name);
        }
        return ServiceLoader.load(ApiDocumentReader.class)
                .findFirst()
                .orElseThrow(() -> new Problem(
                        "the parser of OpenAPI documents is not on the class path",
                        "Add the dependency aeterna-chaos-drivers."))
                .read(name, text, basePath);
    }

    /** The error for a text above the limit. */
    public static Problem tooLarge(String name) {
        return new Problem(
                name + " is larger than " + (MOST_BYTES >> 20) + " MiB, the limit for an OpenAPI document",
                "Split it, and give each part its own client.");
    }
}
