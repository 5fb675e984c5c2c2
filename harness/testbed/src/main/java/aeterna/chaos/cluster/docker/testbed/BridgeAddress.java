package aeterna.chaos.cluster.docker.testbed;

import com.github.dockerjava.api.model.Container;
import com.github.dockerjava.api.model.ContainerNetwork;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * A container's address on a Docker bridge of this machine. Clients that use it bypass Docker's userland proxy, which costs CPU time for
 * every request, and accepts connections that the cluster refuses.
 */
final class BridgeAddress {
    /** Docker names a bridge after this many characters of its network's id. */
    private static final int SHORT_ID = 12;

    private BridgeAddress() {}

    /** Empty if the bridge is elsewhere, as with Docker Desktop, a rootless engine or a remote one. */
    static Optional<String> of(Container container, String network) {
        return Optional.ofNullable(container.getNetworkSettings())
                .map(settings -> settings.getNetworks().get(network))
                .flatMap(attachment -> of(attachment, BridgeAddress::exists));
    }

    static Optional<String> of(ContainerNetwork attachment, Predicate<String> localInterface) {
        return Optional.ofNullable(attachment.getNetworkID())
                .filter(id -> id.length() >= SHORT_ID && localInterface.test("br-" + id.substring(0, SHORT_ID)))
                .map(id -> attachment.getIpAddress())
                .filter(address -> !address.isEmpty());
    }

    private static boolean exists(String name) {
        try {
            return NetworkInterface.getByName(name) != null;
        } catch (SocketException unknown) {
            return false;
        }
    }
}
