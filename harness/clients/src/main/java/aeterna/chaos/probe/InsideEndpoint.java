package aeterna.chaos.probe;

import aeterna.chaos.client.ClientSession;
import aeterna.chaos.client.CustomEndpoint;
import aeterna.chaos.client.Reply;
import aeterna.chaos.model.Op;
import aeterna.chaos.model.Problem;
import java.util.Map;

/** An endpoint that is accessed only through the probe pods. */
record InsideEndpoint(Probes probes, String client) implements CustomEndpoint {
    /** Succeeds only if it does in every probe pod. */
    @Override
    public Reply ping() {
        var replies = probes.askAll("ping", client);
        return replies.stream()
                .filter(reply -> !reply.error().isEmpty())
                .findFirst()
                .orElseGet(() -> replies.get(0));
    }

    /** Uses one probe pod, because only the writer knows how to find the value. */
    @Override
    public Reply prove(String written, String neverWritten) {
        return probes.prove(client, written, neverWritten);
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
