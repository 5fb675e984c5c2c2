package aeterna.chaos.cluster.docker.testbed;

import static org.assertj.core.api.Assertions.assertThat;

import com.github.dockerjava.api.model.ContainerNetwork;
import org.junit.jupiter.api.Test;

class BridgeAddressTest {
    private final ContainerNetwork attachment =
            new ContainerNetwork().withNetworkID("0123456789abcdef").withIpv4Address("172.28.0.100");

    @Test
    void anAddressIsUsedOnlyIfItsOwnBridgeIsOnThisMachine() {
        assertThat(BridgeAddress.of(attachment, "br-0123456789ab"::equals)).contains("172.28.0.100");
        assertThat(BridgeAddress.of(attachment, "br-ba9876543210"::equals)).isEmpty();
    }

    @Test
    void aStoppedContainerHasNone() {
        assertThat(BridgeAddress.of(attachment.withIpv4Address(""), any -> true))
                .isEmpty();
    }
}
