package aeterna.chaos.client.prometheus;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import aeterna.chaos.format.PromQl;
import aeterna.chaos.model.Problem;
import aeterna.chaos.process.ProxyVariables;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PromqlApiTest {
    private static final String SCALAR = "{'status':'success','data':{'resultType':'scalar','result':[1,'0.5']}}";

    private static List<PromqlApi.SeriesValue> values(String singleQuoted) {
        return PromqlApi.through(path -> singleQuoted.replace('\'', '"')).values("up");
    }

    @Test
    void aVectorHasOneValueForEachSeries() {
        var values = values("""
            {'status':'success','warnings':['PromQL info: metric might not be a counter'],'data':{'resultType':'vector','result':[
              {'metric':{'pod':'a'},'value':[1,'1e-3']},{'metric':{},'value':[1,'+Inf']},{'metric':{},'value':[1,'NaN']}]}}
            """);

        assertThat(values).extracting(PromqlApi.SeriesValue::value).containsExactly(0.001, 1 / 0.0, Double.NaN);
        assertThat(values.get(0).labels()).isEqualTo(Map.of("pod", "a"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "<html>",
                "{}",
                "{'status':'error'}",
                "{'status':'success','data':{'resultType':'matrix','result':[]}}",
                "{'status':'success','data':{'resultType':'vector','result':[{'metric':{},'histogram':[1,{}]}]}}",
                "{'status':'success','warnings':['store down'],'data':{'resultType':'scalar','result':[1,'0']}}"
            })
    void anythingElseIsNoResult(String response) {
        assertThatThrownBy(() -> values(response)).isInstanceOf(Problem.class);
    }

    @Test
    void theAgeIsThatOfTheOldestSelector() {
        var api = PromqlApi.through(
                path -> SCALAR.replace('\'', '"').replace("0.5", path.contains("timestamp%28old") ? "42" : "1"));

        assertThat(api.datedValues("fresh / old"))
                .containsExactly(new PromqlApi.SeriesValue(new TreeMap<>(), 1, Duration.ofSeconds(42)));
    }

    @Test
    void selectorsAreToldFromFunctionsLabelsAndKeywords() {
        assertThat(PromQl.selectors(
                        "sum by (pod) (rate(a:b{c=~\"}\"}[5m:1m] offset 1h)) > bool 1e3 or on(x) orders # note"))
                .containsExactly("a:b{c=~\"}\"}", "orders");
        assertThat(PromQl.selectors("label_replace({job='a'}, 'b', 'c', 'd', 'e') * ignoring(f) group_left info < Inf"))
                .containsExactly("{job='a'}", "info");
        assertThat(PromQl.metrics("sum(up{job='a'}) by (b) / on(c) group_left(d) e:f unless {g='h'} # it's i"))
                .containsExactly("e:f", "up");
    }

    @Test
    void aUrlKeepsItsPathAndTheQueryArrivesUnchanged() throws IOException {
        var asked = new CopyOnWriteArrayList<String>();
        var server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/prom/api/v1/query", exchange -> {
            asked.add(exchange.getRequestURI().getQuery());
            exchange.sendResponseHeaders(200, 0);
            exchange.getResponseBody().write(SCALAR.replace('\'', '"').getBytes(UTF_8));
            exchange.close();
        });
        server.start();
        try {
            var api = PromqlApi.at(
                    "http://127.0.0.1:" + server.getAddress().getPort() + "/prom", new ProxyVariables(Map.of()));

            assertThat(api.values("a{b=\"&\"} + 1"))
                    .extracting(PromqlApi.SeriesValue::value)
                    .containsExactly(0.5);
            assertThat(asked).containsExactly("query=a{b=\"&\"} + 1");
        } finally {
            server.stop(0);
        }
    }
}
