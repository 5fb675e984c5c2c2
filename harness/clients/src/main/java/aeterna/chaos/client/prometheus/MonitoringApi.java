package aeterna.chaos.client.prometheus;

import aeterna.chaos.model.Problem;
import aeterna.chaos.model.Words;
import aeterna.chaos.process.ProxyVariables;
import java.io.IOException;
import java.net.Proxy;
import java.time.Duration;
import java.util.Map;
import okhttp3.HttpUrl;
import okhttp3.OkHttpClient;
import okhttp3.Request;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** The JSON API of Prometheus or Alertmanager. Thread-safe. */
public final class MonitoringApi {
    /** Responses take milliseconds, unless the machine is busy. */
    private static final Duration ANSWER = Duration.ofSeconds(3);

    /** How many characters of an unexpected response an error quotes. */
    private static final int LARGEST_RESPONSE = 32 << 20;

    private static final int SHOWN = 300;

    private final String who;
    private final HttpUrl root;
    private final String remedy;
    private final OkHttpClient http;

    private MonitoringApi(String who, HttpUrl root, String remedy, OkHttpClient.Builder way) {
        this.who = who;
        this.root = root;
        this.remedy = remedy;
        http = way.retryOnConnectionFailure(false)
                .followRedirects(false)
                .callTimeout(ANSWER)
                .build();
    }

    /** An API on the testbed, reached without a proxy. {@code who} is the component's name, such as {@code Prometheus}. */
    public static MonitoringApi ofTestbed(String who, String address) {
        return new MonitoringApi(
                who,
                HttpUrl.get(address),
                "Check the pod of " + who + " with `./chaos status`.",
                new OkHttpClient.Builder().proxy(Proxy.NO_PROXY));
    }

    /** An API outside the testbed. */
    public static MonitoringApi ofOthers(String who, String address, ProxyVariables proxies) {
        var url = HttpUrl.parse(address);
        if (url == null || !url.username().isEmpty() || !url.password().isEmpty()) {
            throw new Problem(
                    url == null
                            ? "invalid " + who + " address '" + address + "'"
                            : "the address of " + who + " at " + url.host()
                                    + " contains credentials, which are not supported",
                    "Use a URL that this machine can reach without credentials, such as http://monitoring.example:9090.");
        }
        return new MonitoringApi(
                who, url, "Check that this machine can reach it without credentials.", proxies.client());
    }

    /** Throws a {@link Problem} unless the status is 200. */
    public JsonNode get(String path, Map<String, String> parameters) {
        var url = root.newBuilder().addPathSegments(path);
        parameters.forEach(url::addQueryParameter);
        try (var response =
                http.newCall(new Request.Builder().url(url.build()).build()).execute()) {
            if (response.body().source().request(LARGEST_RESPONSE + 1L)) {
                throw silent("the response is larger than " + (LARGEST_RESPONSE >> 20) + " MiB", null);
            }
            var text = response.body().string();
            if (response.code() != 200) {
                throw silent("answered " + response.code() + " " + Words.shortened(text.strip(), SHOWN), null);
            }
            return JsonMapper.shared().readTree(text);
        } catch (JacksonException otherText) {
            throw silent("the response is not valid JSON", otherText);
        } catch (IOException broken) {
            throw silent(broken.getMessage(), broken);
        }
    }

    /** Rejects a response of the wrong shape, because another program at that address would look like one without alerts. */
    public JsonNode require(boolean likeIt, JsonNode answer) {
        if (!likeIt) {
            throw silent("the response is not from the " + who + " API", null);
        }
        return answer;
    }

    private Problem silent(String why, Exception cause) {
        return new Problem(this + " cannot be queried: " + why, remedy, cause);
    }

    @Override
    public String toString() {
        return who + " at " + root;
    }
}
