package aeterna.chaos.cluster.docker;

import aeterna.chaos.process.EngineAddress;
import java.util.function.Supplier;
import org.testcontainers.dockerclient.DockerClientProviderStrategy;
import org.testcontainers.dockerclient.TransportConfig;
import org.testcontainers.shaded.com.github.dockerjava.core.LocalDirectorySSLConfig;

/**
 * Points Testcontainers, which ignores Docker contexts, at the daemon that the {@code docker} command uses. Testcontainers finds it in
 * {@code META-INF/services}.
 */
public final class SameEngine extends DockerClientProviderStrategy {
    private final Supplier<EngineAddress> engine;
    private EngineAddress address;
    private TransportConfig transport;

    /** Called by Testcontainers' service loader. */
    public SameEngine() {
        this(EngineAddress::ofProcess);
    }

    SameEngine(Supplier<EngineAddress> engine) {
        this.engine = engine;
    }

    @Override
    public String getDescription() {
        return "the Docker daemon that the docker CLI uses";
    }

    @Override
    public synchronized TransportConfig getTransportConfig() {
        if (transport == null) {
            var way = TransportConfig.builder().dockerHost(address().uri());
            address().certificates().ifPresent(folder -> way.sslConfig(new LocalDirectorySSLConfig(folder.toString())));
            transport = way.build();
        }
        return transport;
    }

    /** If this process runs in a container, the default would start another container to find the address. */
    @Override
    public synchronized String getDockerHostIpAddress() {
        return address().host();
    }

    private synchronized EngineAddress address() {
        if (address == null) {
            address = engine.get();
        }
        return address;
    }

    @Override
    protected int getPriority() {
        return Integer.MAX_VALUE;
    }

    /** Testcontainers would note its name in the user's settings, where other projects cannot load it. */
    @Override
    protected boolean isPersistable() {
        return false;
    }
}
