package aeterna.chaos.client.redis;

import static org.assertj.core.api.Assertions.assertThat;

import aeterna.chaos.client.FakeRedis;
import aeterna.chaos.client.TestCertificates;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import redis.clients.jedis.HostAndPort;

class RedisMemberTest {
    @Test
    void tlsVerifiesAnAdvertisedNameButNotAnAddress(@TempDir Path directory) throws Exception {
        var certificates = new TestCertificates(directory);
        try (var shared = new FakeRedis(certificates.server().getServerSocketFactory());
                var own = new FakeRedis(certificates.pod().getServerSocketFactory())) {
            var client = TestCertificates.spec("redis", shared.port(), certificates.mutual(), false)
                    .through((host, port) -> new InetSocketAddress(InetAddress.getLoopbackAddress(), port));
            var seed = new RedisMember(client, 0);

            assertThat(seed.ping().error()).isEmpty();
            assertThat(error(seed, "10.0.0.1", shared)).isEmpty();
            assertThat(error(seed, "redis-0.members.test", own)).isEmpty();
            assertThat(error(seed, "redis-0.members.test", shared)).contains("not valid for redis-0.members.test");
        }
    }

    private static String error(RedisMember seed, String host, FakeRedis server) {
        return seed.peer(new HostAndPort(host, server.port())).ping().error();
    }
}
