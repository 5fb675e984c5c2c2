package aeterna.chaos.fakes;

import aeterna.chaos.cluster.Testbed;
import aeterna.chaos.cluster.UserContainers;
import aeterna.chaos.cluster.UserProgram;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.Optional;

/** The container of a load that a killed run left. */
public final class LeftContainers implements UserContainers {
    private List<String> names = List.of("0123456789ab (k6)");

    /** That testbed, with this container beside it. */
    public Testbed beside(Testbed testbed) {
        return (Testbed) Proxy.newProxyInstance(
                getClass().getClassLoader(),
                new Class<?>[] {Testbed.class},
                (proxy, method, arguments) -> method.getName().equals("userContainers")
                        ? Optional.of(this)
                        : method.invoke(testbed, arguments));
    }

    @Override
    public UserProgram program(ContainerRequest request) {
        throw new UnsupportedOperationException();
    }

    @Override
    public UserProgram relay() {
        throw new UnsupportedOperationException();
    }

    @Override
    public List<String> existing() {
        return names;
    }

    @Override
    public List<String> removeAll() {
        var removed = names;
        names = List.of();
        return removed;
    }
}
