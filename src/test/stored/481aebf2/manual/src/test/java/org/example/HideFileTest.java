package org.example;

import aeterna.chaos.extension.testing.FaultContract;
import aeterna.chaos.extension.testing.SimulatedCluster;
import aeterna.chaos.fault.catalog.CustomFault;
import java.util.Objects;

class HideFileTest implements FaultContract {
    @Override
    public CustomFault fault() {
        return new HideFile();
    }

    @Override
    public String parameters() {
        return "{path: /run/ready}";
    }

    @Override
    public SimulatedCluster cluster() {
        var cluster = new SimulatedCluster() {
            @Override
            public String exec(String pod, String... command) {
                if (command[0].equals("mv")) {
                    var content = Objects.requireNonNull(state().remove(pod + command[1]), "no such file");
                    state().put(pod + command[2], content);
                    return "";
                }
                return state().containsKey(pod + command[3]) ? "yes" : "no";
            }
        };
        cluster.pods("test").forEach(pod -> cluster.state().put(pod + "/run/ready", "content"));
        return cluster;
    }
}
