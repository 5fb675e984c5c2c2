package aeterna.chaos.own;

import aeterna.chaos.client.OwnEndpoint;
import aeterna.chaos.model.SteadyCheck;
import aeterna.chaos.stack.StackContext;
import aeterna.chaos.workload.Workload;
import java.util.List;
import java.util.stream.IntStream;

/** Clients that run in this process and connect through a testbed's node ports. */
final class OutsideClients implements ClientSide {
    private final StackFile file;
    private final TakenPorts ports;
    private final List<WayIn> ways;

    OutsideClients(StackContext context, StackFile file) {
        this.file = file;
        ports = new TakenPorts(context.cluster());
        var objects = NamedObjects.of(context);
        ways = IntStream.range(0, file.clients().size())
                .mapToObj(number -> {
                    var port = OwnPorts.all().get(number);
                    return new WayIn(file.clients().get(number), objects, port, context.address(port));
                })
                .toList();
    }

    @Override
    public void open() {
        ports.take(
                file.namespace(), file.clients().stream().map(ClientSpec::name).toList());
        ways.forEach(WayIn::open);
    }

    @Override
    public List<OwnEndpoint> endpoints() {
        return List.copyOf(ways);
    }

    @Override
    public Workload clients() {
        return Workload.together(IntStream.range(0, ways.size())
                .mapToObj(number -> file.work(file.clients().get(number)).through(ways.get(number)))
                .toArray(Workload[]::new));
    }

    @Override
    public List<SteadyCheck> demanded() {
        return List.of();
    }
}
