package aeterna.chaos.aeterna.client;

import aeterna.chaos.client.ClientOperation;
import aeterna.chaos.client.ClientSession;
import aeterna.chaos.client.Endpoint;
import aeterna.chaos.client.Reply;
import aeterna.chaos.client.http.HttpOnce;
import aeterna.chaos.model.Op;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import okhttp3.HttpUrl;
import okhttp3.Request;
import okhttp3.Response;

/** The tenant endpoint of the Aeterna API. A write creates a tenant, and is acknowledged with 201 after the commit. */
public final class HttpEndpoint implements Endpoint {
    private static final Duration LISTING = Duration.ofSeconds(20);

    private static final Pattern SLUG = Pattern.compile("\"slug\"\\s*:\\s*\"([^\"]*)\"");

    /** Seeded by the API itself. */
    private static final String DEFAULT_TENANT = "default";

    /** Served from the database alone. */
    private static final String DEFAULT_TENANT_PATH = "api/v1/admin/tenants/" + DEFAULT_TENANT;

    private final String name;
    private final HttpUrl tenants;
    private final HttpUrl ready;

    /**
     * @param name as in reports
     * @param address such as {@code http://127.0.0.1:30080}
     */
    public HttpEndpoint(String name, String address) {
        this(name, address, "ready");
    }

    /** @param readyPath the path that {@link #ping} requests */
    private HttpEndpoint(String name, String address, String readyPath) {
        this.name = name;
        var root = HttpUrl.get(address);
        tenants = root.newBuilder().addPathSegments("api/v1/admin/tenants").build();
        ready = root.newBuilder().addPathSegments(readyPath).build();
    }

    /** For an API without its vector store, whose {@code /ready} would fail. The ping reads a tenant from the database instead. */
    public static HttpEndpoint ofTenantsAlone(String name, String address) {
        return new HttpEndpoint(name, address, DEFAULT_TENANT_PATH);
    }

    @Override
    public ClientSession open(Op.Connection connection) {
        return new HttpSession(
                new HttpOnce(connection),
                this::creating,
                HttpEndpoint::written,
                () -> reading(DEFAULT_TENANT),
                HttpEndpoint::read,
                Optional.of(new HttpSession.KeyRead(
                        this::reading, key -> (response, body) -> tenant(key, response, body))));
    }

    private Request creating(String key) {
        var body = HttpOnce.json(Map.of("slug", key, "name", key));
        return request(tenants).post(body).build();
    }

    private Request reading(String tenant) {
        var url = tenants.newBuilder().addPathSegment(tenant).build();
        return request(url).get().build();
    }

    @Override
    public Map<String, Integer> storedKeys(String prefix) throws IOException {
        var keys = new TreeMap<String, Integer>();
        var all = tenants.newBuilder().addQueryParameter("include_inactive", "true");
        // Only the substitute applies this filter.
        var text = SingleRequests.fetch(
                request(all.build()).header("X-Slug-Prefix", prefix).get().build(), LISTING);
        HttpOnce.JSON.readTree(text).get("tenants").forEach(tenant -> {
            var slug = tenant.get("slug").asString();
            if (slug.startsWith(prefix)) {
                keys.merge(slug, 1, Integer::sum);
            }
        });
        return keys;
    }

    @Override
    public String describe(ClientOperation operation) {
        return operation == ClientOperation.WRITE ? "POST /api/v1/admin/tenants" : "GET /api/v1/admin/tenants/{key}";
    }

    @Override
    public Reply ping() {
        return SingleRequests.ping(request(ready).get().build(), HttpEndpoint::read);
    }

    /** The headers by which the API, in its dev-header mode, knows the user. */
    static Request.Builder request(HttpUrl url) {
        return new Request.Builder()
                .url(url)
                .header("X-User-ID", "aeterna-chaos")
                .header("X-User-Role", "PlatformAdmin")
                .header("X-Tenant-ID", DEFAULT_TENANT);
    }

    /** What an answer to a write means. */
    static Reply written(Response response, String body) {
        return response.code() == 201 ? done(response) : notAcknowledged(response, body);
    }

    static Reply notAcknowledged(Response response, String body) {
        var code = response.code();
        var error = HttpOnce.said(code, body);
        // Aeterna answers 400 to every database error, including a connection that broke during the commit.
        if (code == 400 && body.contains("tenant_create_failed")) {
            return Reply.unknown(error);
        }
        // The API's own 503 guarantees that nothing was written. Other 5xx responses and a proxy's 503 do not.
        var refused =
                HttpOnce.refuses(code, body) || (code == 503 && body.startsWith("{") && body.contains("\"error\""));
        return refused ? Reply.fail(error) : Reply.unknown(error);
    }

    static Reply read(Response response, String body) {
        return response.code() == 200 ? done(response) : Reply.fail(HttpOnce.said(response.code(), body));
    }

    private static Reply tenant(String key, Response response, String body) {
        if (response.code() == 404) {
            return Reply.found(false);
        }
        var slug = SLUG.matcher(body);
        if (response.code() != 200 || !slug.find()) {
            return Reply.fail(HttpOnce.said(response.code(), body));
        }
        return slug.group(1).equals(key) ? done(response).withFound(true) : Reply.wrong("the tenant " + slug.group(1));
    }

    static Reply done(Response response) {
        return Reply.ok(response.header("X-Pg-Instance", ""), number(response.header("X-Pg-Timeline", "0")));
    }

    private static int number(String text) {
        try {
            return Math.max(0, Integer.parseInt(text));
        } catch (NumberFormatException another) {
            return 0;
        }
    }

    @Override
    public String toString() {
        return name;
    }
}
