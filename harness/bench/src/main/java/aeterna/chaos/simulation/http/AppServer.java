package aeterna.chaos.simulation.http;

import aeterna.chaos.client.Placeholder;
import aeterna.chaos.client.http.HttpOnce;
import aeterna.chaos.time.Clock;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import okhttp3.Interceptor;
import okhttp3.Protocol;
import okhttp3.Request;
import okhttp3.Response;
import okhttp3.ResponseBody;
import okio.Buffer;

/** Answers the requests to a generated application, without a network. Each pod is a host name. Thread-safe. */
final class AppServer implements Interceptor {
    static final List<String> PODS = List.of("web-0.invalid", "web-1.invalid");
    private static final Pattern ORDER = Pattern.compile("/orders/(\\d+)");

    private final GeneratedApp app;
    private final Clock clock;
    private final AppOrders orders;
    private final Map<String, String> podsBySession = new HashMap<>();
    private final List<Double> logins = new ArrayList<>();
    private final Map<Integer, Integer> requestsBySecond = new HashMap<>();
    private double fault = Double.POSITIVE_INFINITY;

    AppServer(GeneratedApp app, Clock clock) {
        this.app = app;
        this.clock = clock;
        orders = new AppOrders(app);
    }

    synchronized void fault() {
        fault = now();
        orders.fault(fault);
        if (app.has(AppTrait.SESSIONS_LOST)) {
            podsBySession.clear();
        }
    }

    private double now() {
        return clock.nanos() / 1e9;
    }

    private boolean within(double seconds) {
        return now() >= fault && now() < fault + seconds;
    }

    private boolean suffers(AppDefect defect) {
        return app.defect() == defect && now() >= fault;
    }

    private boolean down() {
        return (app.has(AppTrait.SHORT_OUTAGE) && within(3)) || (suffers(AppDefect.LONG_OUTAGE) && within(20));
    }

    @Override
    public synchronized Response intercept(Chain chain) throws IOException {
        return serve(chain.request())
                .request(chain.request())
                .protocol(Protocol.HTTP_1_1)
                .message("")
                .build();
    }

    private Response.Builder serve(Request request) throws IOException {
        var pod = request.url().host();
        var path = request.url().encodedPath();
        if (app.has(AppTrait.REQUEST_LIMIT) && requestsBySecond.merge((int) now(), 1, Integer::sum) > 200) {
            return error(429);
        }
        if (path.equals("/login")) {
            return login(pod);
        }
        if ((app.has(AppTrait.USED_UP_QUOTA) && now() >= fault + 15)
                || (suffers(AppDefect.LOAD_SHEDDING) && within(20))) {
            return error(429);
        }
        var reads = request.method().equals("GET");
        if (down() || (!reads && suffers(AppDefect.NO_WRITES))) {
            return reads && app.framework().pages ? error(500) : failure("/orders/new");
        }
        if (!loggedIn(request)) {
            return reads ? anonymousRead() : error(app.framework().staleSession);
        }
        var order = ORDER.matcher(path);
        if (order.matches()) {
            var id = Integer.parseInt(order.group(1));
            if (reads && orders.unreadable(id)) {
                return error(500);
            }
            if (reads) {
                return orders.read(id, pod.equals(PODS.get(1)), now())
                        .map(this::success)
                        .orElseGet(() -> error(404));
            }
            orders.pay(id, now());
            return stored(id);
        }
        if (reads) {
            return success(Map.of("open", 1, "orders", Collections.nCopies(listed(), "order")));
        }
        var body = new Buffer();
        request.body().writeTo(body);
        var ref = Placeholder.ID.shape().matcher(body.readUtf8());
        return ref.find() ? stored(orders.create(ref.group(), now())) : error(404);
    }

    private int listed() {
        if (app.has(AppTrait.DRAINING_LIST)) {
            return now() < fault + 3 ? 1 + (int) now() % 3 : 0;
        }
        return suffers(AppDefect.EMPTY_LIST) ? 0 : 3;
    }

    private Response.Builder anonymousRead() {
        if (app.has(AppTrait.PRIVATE_RECORDS)) {
            return error(404);
        }
        return app.framework().pages ? redirect("/login") : error(401);
    }

    private boolean loggedIn(Request request) {
        var issuer = podsBySession.get(request.header("X-CSRF-Token"));
        return !app.has(AppTrait.LOGIN)
                || (issuer != null
                        && (!app.has(AppTrait.STICKY_SESSIONS)
                                || issuer.equals(request.url().host())));
    }

    private Response.Builder login(String pod) {
        if (app.has(AppTrait.LOGIN_LIMIT)
                && logins.stream().filter(at -> at > now() - 60).count() >= 10) {
            return error(429);
        }
        logins.add(now());
        var session = "session-" + logins.size();
        var cookie = "csrf=" + session;
        if (down() || loginFails()) {
            return failure("/login?error").addHeader("Set-Cookie", cookie);
        }
        if (app.has(AppTrait.SINGLE_SESSION)) {
            podsBySession.values().removeIf(issuer -> !app.has(AppTrait.STICKY_SESSIONS) || issuer.equals(pod));
        }
        podsBySession.put(session, pod);
        var answer = (app.framework().pages ? redirect("/orders") : success(Map.of("name", "ada")))
                .addHeader("Set-Cookie", cookie);
        return app.has(AppTrait.FLASH_COOKIE) ? answer.addHeader("Set-Cookie", "flash=welcome; Max-Age=5") : answer;
    }

    private boolean loginFails() {
        var sinceFault = logins.stream().filter(at -> at >= fault).count();
        return suffers(AppDefect.NO_LOGIN)
                || (suffers(AppDefect.LATE_LOGIN) && within(25))
                || (suffers(AppDefect.SOME_LOGINS_FAIL) && (sinceFault + app.damaged()) % 3 == 1)
                || (app.has(AppTrait.STRAY_LOGIN_FAILURE) && sinceFault == 2);
    }

    private Response.Builder stored(int id) {
        return app.framework().pages
                ? redirect("/orders/" + id)
                : success(Map.of("id", id)).header("Location", "/orders/" + id);
    }

    private Response.Builder success(Map<String, ?> fields) {
        if (app.framework().pages) {
            return answer(200, "<html>" + fields + (app.has(AppTrait.SIDEBAR) ? orders.recent() : "") + "</html>");
        }
        var envelope = app.framework().envelope;
        var meta = Map.of("server", now() < fault ? "blue" : "green", "time", now());
        return answer(
                200,
                HttpOnce.JSON.writeValueAsString(
                        envelope.isEmpty() ? fields : Map.of("success", true, envelope, fields, "meta", meta)));
    }

    private Response.Builder failure(String form) {
        var envelope = app.framework().envelope;
        if (app.has(AppTrait.SOFT_ERRORS) && !envelope.isEmpty()) {
            return answer(200, "{\"success\": false, \"" + envelope + "\": null, \"meta\": {}}");
        }
        return app.has(AppTrait.SOFT_ERRORS) && app.framework().pages ? redirect(form) : error(503);
    }

    private Response.Builder redirect(String location) {
        return answer(302, "").header("Location", location);
    }

    private Response.Builder error(int status) {
        return answer(status, app.framework().pages ? "<html>Error</html>" : "{\"message\": \"error\"}");
    }

    private Response.Builder answer(int status, String body) {
        return new Response.Builder()
                .code(status)
                .header("Content-Type", app.framework().pages ? "text/html" : "application/json")
                .body(ResponseBody.create(body, null));
    }
}
