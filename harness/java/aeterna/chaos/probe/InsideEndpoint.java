package aeterna.chaos.probe;

import aeterna.chaos.client.ClientSession;
import aeterna.chaos.client.OwnEndpoint;
import aeterna.chaos.client.Reply;
import aeterna.chaos.model.Op;
import aeterna.chaos.model.Problem;
import java.util.Map;

/** A client's way in as the probes see it: they are asked, and this process never takes it itself. */
record InsideEndpoint(Probes probes, String client) implements OwnEndpoint {
    /** Open when it is so for every probe. */
    @Override
    public Reply ping() {
        var replies = probes.askAll("ping", client);
        return replies.stream()
                .filter(reply -> !reply.error().isEmpty())
                .findFirst()
                .orElseGet(() -> replies.get(0));
    }

    /** By one probe: whoever writes a value knows how to find it. */
    @Override
    public Reply prove(String written, String neverWritten) {
        return probes.askOne("prove", client, written, neverWritten);
    }

    @Override
    public Reply confirm(String written, String neverWritten) {
        return probes.askOne("confirm", client, written, neverWritten);
    }

    @Override
    public void deleteAll() {
        var reply = probes.askOne("forget", client);
        if (!reply.error().isEmpty()) {
            throw new IllegalStateException(reply.error());
        }
    }

    @Override
    public ClientSession open(Op.Connection connection) {
        throw fromHere();
    }

    @Override
    public Map<String, Integer> storedKeys(String prefix) {
        throw fromHere();
    }

    private Problem fromHere() {
        return new Problem(
                client + " is reachable only from inside the cluster",
                "Use the clients of the stack file: .under(stack.clients()).");
    }

    @Override
    public String toString() {
        return client;
    }
}
