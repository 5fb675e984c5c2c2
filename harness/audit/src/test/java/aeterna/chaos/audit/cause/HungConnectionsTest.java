package aeterna.chaos.audit.cause;

import static org.assertj.core.api.Assertions.assertThat;

import aeterna.chaos.model.Diagnostic;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class HungConnectionsTest {
    @ParameterizedTest
    @CsvSource(textBlock = """
        # peer, half-open, intact, database ready at, failing until, is the cause
        db-1,    10, 0, 20, 60, true
        db-1,     1, 9, 20, 60, false
        other-1, 10, 0, 20, 60, false
        db-1,    10, 0, 59, 60, false
        db-1,    10, 0, 20, 21, false
        """)
    void explainOnlyACallerThatStillFailsWithAnAvailableDependency(
            String peer, int count, int intact, int ready, int until, boolean expected) {
        var scene = new Scene().workload("web", 2).workload("db", 1).calls("web", "db");
        scene.pod("db-1").killed();
        scene.successor("db", "a").starts(0.2, ready);
        scene.add(new Diagnostic.HalfOpenConnections(
                Scene.at(60), "shop/web-1", "shop/" + peer, "10.42.1.2:5432", count, intact));

        var found = scene.failing(0.1, until, "timeout")
                .outage()
                .cause()
                .filter(cause -> cause.id().equals("half-open-connections"));

        assertThat(found.isPresent()).isEqualTo(expected);
        found.ifPresent(cause -> assertThat(cause.text()).contains("10 from web-1 to db-1 at 10.42.1.2:5432"));
    }
}
