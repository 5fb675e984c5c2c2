package aeterna.chaos.fakes;

import aeterna.chaos.cluster.Clocks;
import aeterna.chaos.cluster.Cluster;
import aeterna.chaos.cluster.Disks;
import aeterna.chaos.cluster.Machines;
import aeterna.chaos.cluster.PodProcesses;
import aeterna.chaos.cluster.PodSocket;
import aeterna.chaos.cluster.Prober;
import aeterna.chaos.cluster.Strain;
import aeterna.chaos.cluster.Traffic;
import aeterna.chaos.cluster.Volumes;
import aeterna.chaos.model.Topology;
import aeterna.chaos.model.testbed.Capability;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Set;

/** A testbed that can do everything with a world. */
record WorldTestbed(FakeWorld world) implements QuietTestbed {

    @Override
    public Topology topology() {
        return world.topology();
    }

    @Override
    public Cluster cluster() {
        return world;
    }

    @Override
    public Machines machines() {
        return world.machines();
    }

    @Override
    public PodProcesses podProcesses() {
        return world.podProcesses();
    }

    @Override
    public Clocks clocks() {
        return world.clocks;
    }

    @Override
    public Traffic traffic() {
        return world.traffic();
    }

    @Override
    public Prober prober() {
        return world;
    }

    @Override
    public Strain strain() {
        return world.strain();
    }

    @Override
    public Volumes volumes() {
        return world;
    }

    @Override
    public Disks disks() {
        return world.disks;
    }

    @Override
    public Set<Capability> capabilities() {
        return world.capabilities;
    }

    @Override
    public Path kubeconfig() {
        return world.kubeconfig;
    }

    @Override
    public List<PodSocket> sockets(Collection<String> nodes) {
        return List.of(new PodSocket("uid", "10.42.1.2:5432", "10.42.2.2:40000", true, world.unreadBytes));
    }
}
