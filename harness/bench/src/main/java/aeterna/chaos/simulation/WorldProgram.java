package aeterna.chaos.simulation;

import aeterna.chaos.client.Reply;
import aeterna.chaos.cluster.UserProgram;
import aeterna.chaos.model.Op;
import aeterna.chaos.mutation.SimulatedProgram;
import aeterna.chaos.time.Timekeeper;
import java.time.Duration;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.IntSupplier;

/** A container client of a world. It leaves the operations to a handler. */
final class WorldProgram extends SimulatedProgram {
    static final String OK = "\"outcome\":\"ok\"";
    static final String FAIL = "\"outcome\":\"fail\"";

    /** An operation takes time, so that consecutive ones are ordered in the history. */
    private static final Duration DELAY = Duration.ofNanos(100_000);

    private final BiConsumer<String[], Consumer<String>> handler;

    /** @param handler gets the words of a request, and passes on the JSON fields of its result */
    WorldProgram(
            UserProgram.ProgramListener listener,
            Timekeeper time,
            boolean serial,
            BiConsumer<String[], Consumer<String>> handler) {
        super(listener, time, serial, DELAY);
        this.handler = handler;
    }

    /** A client of a world's Service. Each instance keeps one connection. Those that start after the fault do the read-back. */
    static UserProgram of(WorldService service, WorldFault fault, boolean serial, Timekeeper time) {
        return listener -> {
            var readsBack = fault.now() >= 0;
            var replica = readsBack ? service.route() : 0;
            var data = service.data();
            return new WorldProgram(listener, time, serial, (words, result) -> {
                var finds = words[0].equals("find");
                if (readsBack) {
                    var success = finds ? copies(data.copies(words[1], replica)) : OK;
                    result.accept(data.readable() && !service.failsAtRandom() ? success : FAIL);
                } else {
                    var writes = words[0].equals("write");
                    var _ = service.send(
                                    writes ? Op.Kind.WRITE : Op.Kind.READ,
                                    Op.Connection.REUSED,
                                    writes || finds ? words[1] : "")
                            .thenAccept(reply -> result.accept(fields(reply, () -> data.copies(words[1], replica))));
                }
            });
        };
    }

    private static String copies(int copies) {
        return OK + ",\"copies\":" + copies;
    }

    private static String fields(Reply reply, IntSupplier copies) {
        return switch (reply.outcome()) {
            case OK ->
                switch (reply.readResult()) {
                    case FOUND -> copies(copies.getAsInt());
                    case ABSENT -> copies(0);
                    default -> OK;
                };
            case FAIL -> FAIL;
            default -> "\"outcome\":\"unknown\"";
        };
    }

    @Override
    protected void operate(String[] words, long began) {
        handler.accept(
                words,
                fields -> finish("{\"key\":\"" + words[1] + "\",\"start\":0,\"end\":" + (time.nanos() - began) + "e-9,"
                        + fields + "}"));
    }
}
