package aeterna.chaos.client.prometheus;

import aeterna.chaos.format.PromQl;
import aeterna.chaos.model.Problem;
import aeterna.chaos.process.ProxyVariables;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Evaluates instant PromQL queries. Thread-safe. */
public final class PromqlApi {
    private static final String PATH = "api/v1/query";
    private static final String REMEDY = "Check the query and the address of Prometheus.";

    private final Function<String, JsonNode> ask;

    /**
     * The current value of one series. A scalar has no labels.
     *
     * @param age the age of the oldest current sample that the query selects; zero if it is unknown
     */
    public record SeriesValue(SortedMap<String, String> labels, double value, Duration age) {
        /** One of unknown age. */
        public SeriesValue(SortedMap<String, String> labels, double value) {
            this(labels, value, Duration.ZERO);
        }
    }

    private PromqlApi(Function<String, JsonNode> ask) {
        this.ask = ask;
    }

    /**
     * A server that this machine reaches.
     *
     * @throws Problem if the URL is invalid or has credentials
     */
    public static PromqlApi at(String url, ProxyVariables proxies) {
        var api = MonitoringApi.ofOthers("Prometheus", url, proxies);
        return new PromqlApi(query -> api.get(PATH, Map.of("query", query)));
    }

    /** A server behind a function that returns the body of the response to a path with its query string. */
    public static PromqlApi through(UnaryOperator<String> get) {
        return new PromqlApi(query -> {
            try {
                return JsonMapper.shared()
                        .readTree(get.apply("/" + PATH + "?query=" + URLEncoder.encode(query, StandardCharsets.UTF_8)));
            } catch (JacksonException otherText) {
                throw new Problem("the response of Prometheus is not valid JSON", REMEDY, otherText);
            }
        });
    }

    /**
     * The series of an instant vector, or the one value of a scalar.
     *
     * @throws Problem if there is no complete result of these types
     */
    public List<SeriesValue> values(String query) {
        var response = ask.apply(query);
        if (!response.path("status").asString("").equals("success")) {
            throw new Problem("the response is not a result of the Prometheus API", REMEDY);
        }
        // A warning means that data is missing. Prometheus 2 also lists its hints there.
        for (var warning : response.path("warnings")) {
            if (!warning.asString("").startsWith("PromQL info")) {
                throw new Problem("the result may be incomplete: " + warning.asString(""), REMEDY);
            }
        }
        var result = response.path("data").path("result");
        var type = response.path("data").path("resultType").asString("");
        return switch (type) {
            case "scalar" -> List.of(new SeriesValue(new TreeMap<>(), number(result)));
            case "vector" -> result.valueStream().map(PromqlApi::series).toList();
            default -> throw new Problem("the query returns a " + type + ", not an instant vector or a scalar", REMEDY);
        };
    }

    /** The {@link #values} with their age. A result has the time of the query, however old its samples are. */
    public List<SeriesValue> datedValues(String query) {
        // The ages come first, so that a scrape in between cannot make an old value look fresh.
        var seconds = PromQl.selectors(query).stream()
                // timestamp() fails on series that differ only in their names. For those, the oldest scrape of any
                // target counts.
                .map(selector -> selector.startsWith("{") ? "up" : selector)
                .flatMap(selector -> values("time() - min(timestamp(" + selector + "))").stream())
                .mapToDouble(SeriesValue::value)
                .reduce(0, Math::max);
        var age = Duration.ofMillis((long) Math.ceil(seconds * 1000));
        return values(query).stream()
                .map(series -> new SeriesValue(series.labels(), series.value(), age))
                .toList();
    }

    private static SeriesValue series(JsonNode series) {
        var labels = new TreeMap<String, String>();
        series.path("metric").forEachEntry((name, value) -> labels.put(name, value.asString("")));
        return new SeriesValue(labels, number(series.path("value")));
    }

    private static double number(JsonNode sample) {
        try {
            return Double.parseDouble(sample.path(1).asString("").replace("Inf", "Infinity"));
        } catch (NumberFormatException other) {
            throw new Problem("the query returns a value that is not a number, such as a histogram", REMEDY, other);
        }
    }
}
