package aeterna.chaos.driver.openapi;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import aeterna.chaos.client.ApiDescription;
import aeterna.chaos.client.ApiDescription.ApiOperation;
import aeterna.chaos.client.ApiDescription.RecordReference;
import aeterna.chaos.custom.connect.ClientSecrets;
import aeterna.chaos.custom.connect.PodClients;
import aeterna.chaos.format.JsonText;
import aeterna.chaos.model.Problem;
import aeterna.chaos.probe.PlannedClient;
import aeterna.chaos.stackfile.StackFile;
import aeterna.chaos.yaml.Yaml;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import mockwebserver3.MockWebServer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class OpenApiReaderTest {
    private static final String HEAD = "openapi: 3.1.0\ninfo: {title: shop, version: '1'}\n";

    @TempDir
    Path folder;

    private static ApiDescription read(String text) {
        return ApiDescription.read("api.yaml", text, Optional.empty());
    }

    private static ApiOperation posting(String version, String schema) {
        return read(HEAD.replace("3.1.0", version) + """
                        paths:
                          /orders: {post: {requestBody: {content: {application/json: {schema: %s}}}}}
                          /products: {get: {}}
                          /products/{id}: {get: {}}
                        components:
                          schemas:
                            Node: {required: [next], properties: {next: {$ref: '#/components/schemas/Node'}}}
                        """.formatted(schema))
                .operations()
                .get(0);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            3.0.3 | name       | {type: string}                                       | "${letters}"
            3.0.3 | name       | {type: string, maxLength: 10}                        | "${WORD}"
            3.0.3 | name       | {type: string, maxLength: 3}                         | "aa"
            3.0.3 | name       | {type: string, pattern: '^[A-Z]+$'}                  | "${CODE}"
            3.0.3 | name       | {type: string, pattern: '^X-1$', example: X-1}       | "X-1"
            3.0.3 | name       | {type: string, enum: [open, done]}                   | "open"
            3.0.3 | size       | {type: integer, minimum: 5, exclusiveMinimum: true}  | 6
            3.1.0 | size       | {type: integer, exclusiveMinimum: 5, multipleOf: 4}  | 8
            3.1.0 | size       | {const: 7}                                           | 7
            3.1.0 | id         | {type: integer, examples: [1]}                       | ${NUMBER}
            3.1.0 | ttl        | {type: integer}                                      | 86400
            3.1.0 | mail       | {anyOf: [{type: 'null'}, {type: string, format: email}]} | "${letters}@example.com"
            3.1.0 | done       | {type: ['null', boolean]}                            | false
            3.1.0 | last_seen  | {type: string, format: date}                         | "2020-01-15"
            3.1.0 | url        | {type: string}                                       | "https://example.com/${letters}"
            3.1.0 | url        | {type: string, description: Storage of its files}    | "file:///tmp/${letters}"
            3.1.0 | productIds | {type: array, items: {type: integer}}                | [${id1}]
            """)
    void aValueFitsItsSchema(String version, String name, String schema, String template) {
        var operation = posting(version, "{required: [%s], properties: {%s: %s}}".formatted(name, name, schema));

        assertThat(operation.requests().get(0).body()).contains("{\"" + name + "\":" + template + "}");
    }

    @Test
    void fallbacksHaveOneMoreFieldOrAnotherChoice() {
        var fallbacks = posting("3.1.0", """
                        {required: [kind, lines], properties: {kind: {enum: [a, b]}, x: {const: 1}, y: {const: 2},
                            lines: {type: array, items: {type: object}}}}""").fallbacks();

        assertThat(fallbacks)
                .map(request -> request.body().orElseThrow().replace("\"", ""))
                .containsExactly(
                        "{kind:a,lines:[]}",
                        "{kind:a,lines:[],x:1}",
                        "{kind:a,lines:[],y:2}",
                        "{kind:a,x:1,y:2,lines:[]}",
                        "{kind:b,lines:[]}",
                        "{kind:b,x:1,y:2,lines:[]}");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            /shares/{owner}/{server_name}     | /users /users/*/servers
            /ui/users/{id}                    | /users
            /models/{name}/versions/{version} | /models /models/versions
            /uses/{product}                   | /products
            """)
    void aPathFindsRecordsThatAreCreatedElsewhere(String path, String collections) {
        var operation = read(HEAD + """
                        paths:
                          '%s': {get: {}}
                          /users/{name}: {post: {responses: {'201': {description: new}}}}
                          /users/{name}/server: {post: {}}
                          /users/{name}/servers/{server_name}: {put: {responses: {'201': {description: new}}}}
                          /models: {post: {}}
                          /models/versions: {post: {}}
                          /products: {get: {}}
                        """.formatted(path)).operations().get(0);

        assertThat(Stream.concat(operation.requests().stream(), operation.fallbacks().stream()))
                .map(request -> request.references().values().stream()
                        .map(RecordReference::collection)
                        .sorted()
                        .collect(Collectors.joining(" ")))
                .contains(collections);
    }

    @ParameterizedTest
    @CsvSource({
        "/a/{name}, post, 201, /a",
        "/a/{key}, put, 201, /a",
        "/a/{name}, put, 200, ''",
        "/a/{id}, put, 201, ''",
        "/posted/{name}, put, 201, ''"
    })
    void aPathNamesANewRecordOnlyIfTheDocumentSaysSo(String path, String method, int status, String collection) {
        var operation = read(HEAD
                        + "paths: {'%s': {%s: {responses: {'%d': {description: x}}}}, /posted: {post: {}}}"
                                .formatted(path, method, status))
                .operations()
                .get(0);

        assertThat(operation.collection()).isEqualTo(collection);
        assertThat(operation.requests().get(0).path()).endsWith(collection.isEmpty() ? "${id1}" : "${letters}");
    }

    @Test
    void aChangeKeepsTheNameOfItsRecord() {
        var operation = read(HEAD + """
                        paths:
                          /users/{name}/servers/{server_name}/settings:
                            patch:
                              requestBody:
                                content: {application/json: {schema: {required: [name], properties: {name: {type: string}}}}}
                        """).operations().get(0);

        assertThat(operation.requests().get(0).body()).contains("{\"name\":\"${id2}\"}");
    }

    @Test
    void aGuessNeverNamesTheRecordsOfOthers() {
        var fallbacks = posting("3.1.0", "{properties: {product: {type: string}, note: {type: string}}}")
                .fallbacks();

        assertThat(fallbacks)
                .isNotEmpty()
                .allMatch(request -> request.references().isEmpty());
    }

    @Test
    void eachLimitHasARequestOnBothSides() {
        var limits = posting("3.1.0", """
                        {required: [code], properties: {code: {type: string, maxLength: 9},
                            year: {anyOf: [{type: integer, minimum: 1450.0, exclusiveMaximum: 2101}, {type: 'null'}]}}}""").limits();

        assertThat(limits)
                .map(limit ->
                        limit.within().flatMap(ApiDescription.ApiRequest::body).orElse("") + " "
                                + limit.beyond().body().orElseThrow())
                .map(bodies -> bodies.replace("\"", "").replace("${WORD}", "W"))
                .containsExactly(
                        " {}",
                        "{code:Wa} {code:Waa}",
                        "{code:W,year:1450} {code:W,year:1449}",
                        "{code:W,year:2100} {code:W,year:2101}");
    }

    @Test
    void optionalFieldsAndExamplesAreFurtherRequests() {
        var requests = posting("3.0.3", """
                        {required: [currency], properties: {currency: {type: string, example: EUR}, product: {type: integer},
                            owner_id: {type: integer}, expires_in: {type: integer}, id: {type: integer}}}""").requests();

        assertThat(requests)
                .map(request -> request.optionalFields() + " " + request.body().orElseThrow())
                .containsExactly(
                        "false {\"currency\":\"${letters}\"}",
                        "false {\"currency\":\"EUR\"}",
                        "true {\"currency\":\"${letters}\",\"product\":${id1}}",
                        "true {\"currency\":\"EUR\",\"product\":${id1}}");
        assertThat(requests.get(2).references().values())
                .containsExactly(new RecordReference("/products", "id", false, ""));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{$ref: '#/components/schemas/Node'}",
                "{$ref: '#/components/schemas/Missing'}",
                "{type: array, minItems: 2000000000, items: {type: string}}",
                "{required: [code], properties: {code: {type: string, pattern: '^X-1$'}}}"
            })
    void anOperationThatCannotBeGeneratedIsListed(String schema) {
        var operation = posting("3.0.3", schema);

        assertThat(operation.requests()).isEmpty();
        assertThat(operation.obstacle()).isNotEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"3.0.3", "3.1.0"})
    void referencesToOtherDocumentsAreNotFollowed(String version) throws IOException {
        var other = Files.writeString(folder.resolve("other.yaml"), "type: string");
        try (var server = new MockWebServer()) {
            server.start(InetAddress.getLoopbackAddress(), 0);

            for (var target : new String[] {"http://127.0.0.1:" + server.getPort() + "/other.yaml", other.toString()}) {
                assertThat(posting(version, "{$ref: '" + target + "'}").requests())
                        .isEmpty();
            }
            assertThat(server.getRequestCount()).isZero();
        }
    }

    @Test
    void noRequestLeavesTheService() {
        var api = read(HEAD
                + "servers: [{url: 'https://{host}/{v}/', variables: {v: {default: v2}}}]\npaths: {/a: {get: {}}}");

        assertThat(api.operations().get(0).requests().get(0).path()).isEqualTo("/v2/a");
        assertThat(read(HEAD + "paths: {//other.invalid/a: {get: {}}}")
                        .operations()
                        .get(0)
                        .requests())
                .isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            3.1.0 | paths:;  /a:;    get: {};   post: {}                  | api.yaml:6
            3.1.0 | paths:;  /a:;    get:;      parameters: none          | api.yaml:6
            3.0.3 | paths:;  /a: {get: {}};  /b.json:;    get: 3          | api.yaml:6
            3.0.3 | paths: [a]                                            | api.yaml:3
            4.0.0 | paths: {/a: {get: {}}}                                | api.yaml:1
            """)
    void anInvalidDocumentGetsItsLine(String version, String lines, String place) {
        assertThatThrownBy(() -> read(HEAD.replace("3.1.0", version) + lines.replace(';', '\n')))
                .isInstanceOf(Problem.class)
                .hasMessageStartingWith(place + ":");
    }

    @Test
    void aDocumentAboveALimitIsRefused() {
        var paths = IntStream.rangeClosed(0, OpenApiReader.MOST_OPERATIONS)
                .mapToObj(number -> "  /a" + number + ": {get: {}}\n")
                .collect(Collectors.joining());

        assertThatThrownBy(() -> read(HEAD + "paths:\n" + paths)).hasMessageContaining("2001 operations");
        assertThatThrownBy(() -> read(" ".repeat(ApiDescription.MOST_BYTES + 1)))
                .hasMessageContaining("8 MiB");
        var aliases = IntStream.range(0, 30)
                .mapToObj(level -> "x-%d: &a%d [*a%d, *a%d]\n".formatted(level, level + 1, level, level))
                .collect(Collectors.joining());
        assertThatThrownBy(() -> read(HEAD + "x-a: &a0 x\n" + aliases)).hasMessageContaining("aliases");
    }

    private StackFile stack(String openapi) throws IOException {
        Files.writeString(folder.resolve("api.yaml"), HEAD + "paths: {'/orders/{id}': {get: {}}, /orders: {post: {}}}");
        return StackFile.read(Yaml.parse("stack.yaml", """
                stack: shop
                promises: {recoveryTime: 10s, redundancyTime: 1m}
                clients: {api: {http: "web:80/", openapi: %s}}
                """.formatted(openapi)), folder);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "missing.yaml",
                "'https://shop.invalid/api.yaml'",
                "{file: api.yaml, get: /api}",
                "{get: //shop.invalid/api}",
                "{file: api.yaml, skip: [GET /order]}"
            })
    void aKeyThatCannotWorkIsRefused(String openapi) {
        assertThatThrownBy(() -> stack(openapi)).isInstanceOf(Problem.class).hasMessageContaining("stack.yaml:3");
    }

    @Test
    void anExistingClusterNeedsConsentAndAFile() throws IOException {
        assertThatThrownBy(() -> PodClients.requireSupported(stack("api.yaml"))).isInstanceOf(Problem.class);
        assertThatThrownBy(() -> PodClients.requireSupported(stack("{get: /api, writes: true}")))
                .isInstanceOf(Problem.class);

        var file = stack("{file: api.yaml, writes: true}");
        PodClients.requireSupported(file);
        var client = file.clients().get(0);
        var spec = new ClientSecrets((namespace, name) -> Map.of(), "shop", client).endpoint("web:80");
        var planned = new PlannedClient("http", spec, file.work(client), client.api());
        assertThat(JsonText.read(JsonText.write(planned), PlannedClient.class).api())
                .isEqualTo(client.api());
    }
}
