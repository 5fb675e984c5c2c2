package aeterna.chaos.cluster;

import aeterna.chaos.model.testbed.Machine;
import aeterna.chaos.model.testbed.Machine.Network;
import aeterna.chaos.model.testbed.Machine.Power;
import java.util.List;
import java.util.function.Predicate;

/** Restores frozen, powered-off and isolated nodes, whatever caused their state. Healthy nodes are not touched. */
public record Healing(Machines machines) {
    public static Healing of(Machines machines) {
        return new Healing(machines);
    }

    /**
     * Thaws, powers on and reconnects, in that order: a frozen node cannot be inspected, and a stopped one has no link.
     *
     * @return the unhealthy machines, in their earlier state
     */
    public List<Machine> heal() {
        var before = machines.all();
        var frozen = named(before, machine -> machine.power() == Power.FROZEN);
        if (!frozen.isEmpty()) {
            machines.thaw(frozen);
        }
        // The thaw completes an interrupted power cut.
        var off = named(frozen.isEmpty() ? before : machines.all(), machine -> machine.power() == Power.OFF);
        if (!off.isEmpty()) {
            machines.powerOn(off);
        }
        var cutOff = named(before, machine -> machine.network() == Network.CUT_OFF);
        if (!cutOff.isEmpty()) {
            machines.reconnect(cutOff);
        }
        return before.stream().filter(machine -> !machine.available()).toList();
    }

    private static List<String> named(List<Machine> machines, Predicate<Machine> which) {
        return machines.stream().filter(which).map(Machine::node).toList();
    }
}
