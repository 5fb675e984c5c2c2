package aeterna.chaos.fakes;

import aeterna.chaos.cluster.Machines;
import aeterna.chaos.cluster.Usage;
import aeterna.chaos.model.testbed.Machine;
import aeterna.chaos.model.testbed.Machine.Network;
import aeterna.chaos.model.testbed.Machine.Power;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The engine below a {@link FakeWorld}. It reports what it was told, whether that has happened or not: a witness that asks the
 * engine takes a sabotaged act for a real one.
 */
final class FakeEngine implements Machines {
    private final FakeWorld world;
    private final Map<String, Power> power = new TreeMap<>();
    private final Set<String> cutOff = new TreeSet<>();

    FakeEngine(FakeWorld world) {
        this.world = world;
    }

    @Override
    public List<Machine> all() {
        return world.power.keySet().stream()
                .map(node -> new Machine(
                        node,
                        FakeWorld.address(node),
                        power.getOrDefault(node, Power.ON),
                        cutOff.contains(node) ? Network.CUT_OFF : Network.CONNECTED))
                .toList();
    }

    @Override
    public Usage usage() {
        return new Usage(Duration.ZERO, 0);
    }

    @Override
    public Duration freeze(Collection<String> nodes) {
        return set(nodes, Power.FROZEN);
    }

    @Override
    public Duration powerOff(Collection<String> nodes) {
        return set(nodes, Power.OFF);
    }

    private Duration set(Collection<String> nodes, Power to) {
        nodes.forEach(node -> power.put(node, to));
        return world.act(nodes, FakeWorld::otherNode, node -> world.power.put(node, to));
    }

    @Override
    public void thaw(Collection<String> nodes) {
        back(nodes, Power.FROZEN);
    }

    @Override
    public void powerOn(Collection<String> nodes) {
        back(nodes, Power.OFF);
    }

    private void back(Collection<String> nodes, Power from) {
        nodes.forEach(node -> {
            power.remove(node, from);
            world.power.replace(node, from, Power.ON);
        });
    }

    @Override
    public Duration cutOff(Collection<String> nodes) {
        cutOff.addAll(nodes);
        return world.act(nodes, FakeWorld::otherNode, world.cutOff::add);
    }

    @Override
    public void reconnect(Collection<String> nodes) {
        cutOff.removeAll(nodes);
        world.cutOff.removeAll(nodes);
    }

    @Override
    public void suspendKubelet(Collection<String> nodes, boolean suspended) {
        if (suspended) {
            world.act(nodes, FakeWorld::otherNode, world.stoppedKubelets::add);
        } else {
            world.stoppedKubelets.removeAll(nodes);
        }
    }
}
