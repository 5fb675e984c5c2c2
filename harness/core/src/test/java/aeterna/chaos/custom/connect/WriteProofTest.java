package aeterna.chaos.custom.connect;

import static org.assertj.core.api.Assertions.assertThat;

import aeterna.chaos.client.CustomEndpoint;
import aeterna.chaos.client.http.FakeShop;
import aeterna.chaos.fakes.FakeTime;
import aeterna.chaos.model.SteadyCheck;
import aeterna.chaos.stackfile.ClientSection;
import aeterna.chaos.workload.LedgerReader;
import aeterna.chaos.yaml.Yaml;
import java.io.IOException;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class WriteProofTest {
    private final FakeTime time = new FakeTime();
    private final FakeShop shop = new FakeShop();
    private final WriteProof proof = new WriteProof(
            ClientSection.read("orders", Yaml.parse("shop.yaml", "http: web"), Optional.empty()),
            shop.endpoint(FakeShop.WRITE),
            time);

    WriteProofTest() throws IOException {}

    @AfterEach
    void close() {
        shop.close();
    }

    @Test
    void aReplicaThatLagsIsSteadyUntilItFallsTooFarBehind() {
        shop.answer = key -> FakeShop.list(shop.rows.subList(0, shop.rows.size() - 1), "KEY");
        assertThat(proof.look().steady()).as("nothing was read back yet").isFalse();
        assertThat(proof.look().steady()).isTrue();

        shop.answer = key -> "[]";
        assertThat(proof.look().steady()).isTrue();
        time.pass(LedgerReader.LONGEST_LAG);
        assertThat(proof.look()).isEqualTo(new SteadyCheck.Look(false, "shop.yaml:1: " + CustomEndpoint.NOT_FOUND));
        assertThat(proof.look().steady()).isFalse();
    }

    @Test
    void aStoreThatNeverLaggedGetsNoGrace() {
        assertThat(proof.look().steady()).isTrue();

        shop.answer = key -> "[]";
        assertThat(proof.look().steady()).isFalse();
        assertThat(proof.look().steady()).isFalse();
    }
}
