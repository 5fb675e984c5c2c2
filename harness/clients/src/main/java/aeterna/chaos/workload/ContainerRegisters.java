package aeterna.chaos.workload;

import aeterna.chaos.client.RegisterReply;
import aeterna.chaos.client.RegisterRequest;
import aeterna.chaos.client.Reply;
import aeterna.chaos.cluster.StoreInstances;
import aeterna.chaos.cluster.UserProgram;
import aeterna.chaos.model.Op;
import aeterna.chaos.time.Timekeeper;
import aeterna.chaos.workload.process.ClientProcess;
import aeterna.chaos.workload.process.LazyProcess;
import aeterna.chaos.workload.process.OperationLine;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/**
 * The registers of a container client. Each process has its own container, so a client that handles one request at a time still runs
 * concurrently, and an unreachable instance holds up only its own reader.
 */
final class ContainerRegisters extends RegisterClient {
    private final Function<Map<String, String>, UserProgram> program;
    private final Duration deadline;
    private final boolean compares;

    ContainerRegisters(
            String name, Function<Map<String, String>, UserProgram> program, Duration deadline, boolean compares) {
        super(name);
        this.program = program;
        this.deadline = deadline;
        this.compares = compares;
    }

    @Override
    void prepare() {
        // The program creates what it needs.
    }

    @Override
    boolean compares() {
        return compares;
    }

    @Override
    RegisterConnector connect(Op.Connection connection, Timekeeper time) {
        return new ContainerConnector(Map.of(), time);
    }

    @Override
    InstanceRoutes routes(StoreInstances instances, Timekeeper time) throws InterruptedException {
        InstanceRoutes routes = (host, port) ->
                new ContainerConnector(Map.of("CHAOS_HOST", host, "CHAOS_PORT", Integer.toString(port)), time);
        // Nothing listens on this port of the control-plane node.
        try (var nowhere = routes.connect("127.0.0.1", 1)) {
            new RegisterSelfTest(this, time).requireUnanswered(nowhere);
        }
        return routes;
    }

    private final class ContainerConnector implements RegisterConnector {
        private final LazyProcess instance;

        ContainerConnector(Map<String, String> variables, Timekeeper time) {
            instance = new LazyProcess(() -> new ClientProcess(program.apply(variables), deadline, time));
        }

        @Override
        public CompletionStage<RegisterReply> send(RegisterRequest request) {
            return instance.ask(process -> ask(process, request), RegisterReply::of);
        }

        private static CompletableFuture<RegisterReply> ask(ClientProcess process, RegisterRequest request) {
            var line = switch (request.function()) {
                case READ, FINAL_READ -> process.ask(ClientProcess.GET, request.key());
                case WRITE ->
                    request.deletes()
                            ? process.ask(ClientProcess.DELETE, request.key())
                            : process.ask(ClientProcess.SET, request.key(), request.value());
                case CAS -> process.ask(ClientProcess.CAS, request.key(), request.expected(), request.value());
            };
            return line.thenApply(ContainerRegisters::reply);
        }

        @Override
        public void close() {
            instance.close();
        }
    }

    private static RegisterReply reply(OperationLine line) {
        if (line.value().isPresent()) {
            return RegisterReply.read(line.value().getAsLong());
        }
        return line.swapped()
                .map(RegisterReply::stored)
                .orElseGet(() -> RegisterReply.of(new Reply(line.outcome(), line.error(), "", 0)));
    }
}
