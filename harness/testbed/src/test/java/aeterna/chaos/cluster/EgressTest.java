package aeterna.chaos.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class EgressTest {
    @ParameterizedTest
    @CsvSource({
        "db,                   db,             '',          0",
        "DB.Example.com.:5432, db.example.com, '',          5432",
        "1.2.3.4.nip.test,     1.2.3.4.nip.test, '',        0",
        "10.1.2.3:65535,       '',             10.1.2.3/32, 65535",
        "0.0.0.0/0,            '',             0.0.0.0/0,   0"
    })
    void aDestinationIsANameAnAddressOrANetwork(String text, String name, String network, int port) {
        assertThat(Destination.parse(text)).contains(new Destination(name, network, port));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "*",
                "*.test",
                "https://db.test",
                "db.test/",
                "db:0",
                "db:65536",
                "db:",
                "a..b",
                "10.1.2",
                "10.1.2.256",
                "010.1.2.3",
                "10.0.0.0/33",
                "10.0.0.0/8:80",
                "::1",
                "me@db.test"
            })
    void anythingElseIsRefused(String text) {
        assertThat(Destination.parse(text)).isEmpty();
    }

    @Test
    void aStatementNamesTheDestinationItsPodsAndTheEntryThatAllowsIt() {
        var statements = RejectedConnection.statements(List.of(
                new RejectedConnection("pod shop/web-1", "db.test", "198.18.0.1", 5432),
                new RejectedConnection("pod shop/web-2", "db.test", "198.18.0.2", 5432),
                new RejectedConnection("pod shop/ping", "", "198.18.0.3", 0)));

        assertThat(statements).hasSize(2);
        assertThat(statements.get(0)).contains("shop/ping", "egress: [198.18.0.3]");
        assertThat(statements.get(1)).contains("shop/web-1", "shop/web-2", "198.18.0.1", "egress: [db.test:5432]");
    }

    @Test
    void manyDestinationsShareAStatementAndAllAreNamed() {
        var scan = IntStream.range(1000, 1100)
                .mapToObj(port -> new RejectedConnection("pod shop/scan", "", "198.18.0.1", port))
                .toList();
        var statements = RejectedConnection.statements(scan);

        assertThat(statements).hasSize(11);
        assertThat(String.join(" ", statements))
                .contains(scan.stream().map(RejectedConnection::entry).toList());
    }
}
