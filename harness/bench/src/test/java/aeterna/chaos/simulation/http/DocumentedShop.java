package aeterna.chaos.simulation.http;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import mockwebserver3.Dispatcher;
import mockwebserver3.MockResponse;
import mockwebserver3.RecordedRequest;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** The application of {@code openapi/shop.yaml}. It needs a login, has a unique constraint and a foreign key, and takes defects. */
final class DocumentedShop extends Dispatcher {
    private static final JsonMapper JSON = JsonMapper.shared();

    /** By a request's method and route, such as {@code GET /products/*}. An empty result leaves the request to the shop. */
    final Map<String, Function<RecordedRequest, Optional<MockResponse>>> defects = new HashMap<>();

    final Map<String, Integer> calls = new HashMap<>();
    final Map<Integer, ObjectNode> products = new HashMap<>();
    final Map<Integer, ObjectNode> orders = new HashMap<>();
    final Set<String> aisles = ConcurrentHashMap.newKeySet();
    final Set<String> hiddenFields = new HashSet<>();

    /** The products that the running version cannot read. */
    Predicate<ObjectNode> unreadable = _ -> false;

    /** The products that the running version cannot delete. */
    Predicate<ObjectNode> referenced = _ -> false;

    /** What the running version does to a product before it shows it. */
    Consumer<ObjectNode> presentation = _ -> {};

    boolean keepsOmittedName = true;
    String document = "";
    private final Set<String> tokens = new HashSet<>();
    int lastId;

    static MockResponse answer(int status, Object body) {
        return new MockResponse.Builder()
                .code(status)
                .setHeader("Content-Type", "application/json")
                .body(body.toString())
                .build();
    }

    void fail(String route, int status, String body) {
        defects.put(route, any -> Optional.of(answer(status, body)));
    }

    @Override
    public synchronized MockResponse dispatch(RecordedRequest request) {
        var path = request.getUrl().encodedPath().replaceFirst("^/api", "");
        var route = request.getMethod() + " " + path.replaceFirst("\\d+$", "*");
        var count = calls.merge(route, 1, Integer::sum);
        if (route.equals("POST /login") && !defects.containsKey(route)) {
            tokens.add("Bearer session-" + count);
            return answer(200, "{\"token\": \"session-" + count + "\"}");
        }
        var token = request.getHeaders().get("Authorization");
        if (!tokens.contains(token) && !route.equals("GET /health")) {
            return answer(401, "{}");
        }
        if (route.matches("POST /(logout|leave)")) {
            tokens.remove(token);
        }
        return defects.getOrDefault(route, any -> Optional.empty())
                .apply(request)
                .orElseGet(() ->
                        serve(route, route.endsWith("*") ? Integer.parseInt(path.replaceAll("\\D", "")) : 0, request));
    }

    private MockResponse serve(String route, int id, RecordedRequest request) {
        if (route.startsWith("GET /aisles/")) {
            var name = request.getUrl().pathSegments().getLast();
            return one(aisles.contains(name) ? JSON.createObjectNode().put("name", name) : null);
        }
        return switch (route) {
            case "POST /aisles" -> answer(aisles.add(body(request).path("name").asString()) ? 200 : 409, "{}");
            case "POST /shelves" ->
                answer(aisles.contains(body(request).path("aisle_name").asString()) ? 200 : 404, "{}");
            case "GET /document" -> answer(200, document);
            case "GET /products" ->
                answer(200, products.values().stream().limit(3).map(this::shown).toList());
            case "POST /products" -> storeProduct(++lastId, body(request));
            case "PUT /products/*" -> products.containsKey(id) ? storeProduct(id, body(request)) : answer(404, "{}");
            case "GET /products/*" ->
                products.containsKey(id) && unreadable.test(products.get(id))
                        ? answer(500, "cannot map the row")
                        : one(products.get(id));
            case "DELETE /products/*" ->
                products.containsKey(id) && referenced.test(products.get(id))
                        ? answer(409, "still referenced")
                        : one(products.remove(id));
            case "POST /orders" -> {
                if (!products.containsKey(body(request).path("product_id").asInt())) {
                    yield answer(400, "no such product");
                }
                orders.put(++lastId, body(request));
                yield answer(201, "")
                        .newBuilder()
                        .setHeader("Location", "/api/orders/" + lastId)
                        .build();
            }
            case "GET /orders/*" -> one(orders.get(id));
            case "DELETE /orders", "POST /season" -> {
                orders.clear();
                yield answer(200, "{}");
            }
            case "GET /report" ->
                one(JSON.createObjectNode().put("revenue", orders.size()).put("running", "export"));
            case "POST /profile" -> answer(calls.get(route) == 1 ? 200 : 409, "{}");
            case "GET /weather" -> answer(502, "no route to the forecast");
            default -> answer(200, "{}");
        };
    }

    private static ObjectNode body(RecordedRequest request) {
        return (ObjectNode)
                JSON.readTree(Objects.requireNonNull(request.getBody()).utf8());
    }

    private MockResponse storeProduct(int id, ObjectNode product) {
        if (products.values().stream().anyMatch(other -> other.get("sku").equals(product.get("sku")))) {
            return answer(400, "this sku already exists");
        }
        if (keepsOmittedName
                && products.containsKey(id)
                && !product.has("name")
                && products.get(id).has("name")) {
            product.set("name", products.get(id).get("name"));
        }
        products.put(
                id,
                product.put("name", product.path("name").asString(""))
                        .put("id", id)
                        .put("rating", 3));
        return one(product);
    }

    private MockResponse one(ObjectNode record) {
        return record == null ? answer(404, "{}") : answer(200, shown(record));
    }

    private ObjectNode shown(ObjectNode record) {
        var copy = record.deepCopy();
        presentation.accept(copy);
        return copy.remove(hiddenFields);
    }
}
