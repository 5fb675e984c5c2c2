package aeterna.chaos.history;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import aeterna.chaos.check.Promises;
import aeterna.chaos.fakes.Histories;
import aeterna.chaos.format.JsonText;
import aeterna.chaos.model.Client;
import aeterna.chaos.model.ClientOrigin;
import aeterna.chaos.model.Finding;
import aeterna.chaos.model.Op;
import aeterna.chaos.model.Problem;
import aeterna.chaos.model.Setting;
import aeterna.chaos.model.Verdict;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class StoredFieldsTest {
    private static final Duration SECOND = Duration.ofSeconds(1);

    @ParameterizedTest
    @CsvSource({
        "cache from zone-a write new, cache, zone-a",
        "orders write container, orders, ''",
        "jobs from zone-b read deliveries, jobs, zone-b",
        "api read reused 2, api, ''",
        "postgres replicas read new, postgres replicas, ''",
        "write read new, write, ''"
    })
    void aClientWithoutAnOriginGetsItFromItsName(String name, String endpoint, String place) {
        assertThat(Histories.writer(name, SECOND).origin()).isEqualTo(new ClientOrigin(endpoint, place));
    }

    @Test
    void theOptionsOfAStoredRunGetTheirCurrentNames() {
        var stored = """
        {"run": "r", "scenario": "s", "seed": 1, "provider": "k3s", "profile": "p", "flavours": {},
         "expected": {"word": "HELD", "reason": ""},
         "options": ["--images=offline", "--flavour=opal=real", "--stack=--images=.yaml"]}
        """;

        assertThat(JsonText.read(stored, Setting.class).options())
                .containsExactly("--image-source=offline", "--flavor=opal=real", "--stack=--images=.yaml");
    }

    @ParameterizedTest
    @ValueSource(strings = {"{}", "[]", "{\"promise\": []}", "{\"promise\": \"p\", \"verdict\": \"HELD\"}"})
    void aDamagedRecordIsNotCompleted(String stored) {
        assertThatThrownBy(() -> JsonText.read(stored, Finding.class)).isInstanceOf(Problem.class);
    }

    @Test
    void aStoredOriginDoesNotDependOnTheName() {
        var origin = ClientOrigin.of("orders from partners");
        var client = Client.of(origin, Op.Kind.WRITE, Op.Connection.NEW, SECOND, SECOND, 1)
                .in("a pod");

        assertThat(JsonText.read(JsonText.write(client), Client.class).origin()).isEqualTo(origin);
    }

    @Test
    void aFindingKeepsItsPromisesSafetyWhateverItsReasonIs() {
        var finding =
                Finding.of(Promises.atMostOneLeader(), Verdict.BROKEN, "two").asStandalone();

        assertThat(JsonText.read(JsonText.write(finding), Finding.class).safety())
                .isTrue();
    }
}
