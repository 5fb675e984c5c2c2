package aeterna.chaos.simulation;

import aeterna.chaos.client.Reply;
import aeterna.chaos.cluster.UserProgram;
import aeterna.chaos.model.Op;
import aeterna.chaos.time.Timekeeper;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.IntSupplier;

/** One running instance of a simulated container client. It implements the line protocol, and leaves the operations to a handler. */
final class WorldProgram implements UserProgram.RunningProgram {
    static final String OK = "\"outcome\":\"ok\"";
    static final String FAIL = "\"outcome\":\"fail\"";

    private final UserProgram.ProgramListener listener;
    private final Timekeeper time;
    private final boolean serial;
    private final BiConsumer<String[], Consumer<String>> handler;
    private final Deque<String> queue = new ArrayDeque<>();
    private boolean closed;

    /** @param handler gets the words of a request, and passes on the JSON fields of its result */
    WorldProgram(
            UserProgram.ProgramListener listener,
            Timekeeper time,
            boolean serial,
            BiConsumer<String[], Consumer<String>> handler) {
        this.listener = listener;
        this.time = time;
        this.serial = serial;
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
                    var unused = service.send(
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
    public void send(String line) {
        if (serial) {
            queue.add(line);
        }
        if (queue.size() <= 1) {
            start(line);
        }
    }

    private void start(String line) {
        var began = time.nanos();
        var words = line.split(" ", -1);
        // An operation takes time, so that consecutive ones are ordered in the history.
        time.at(began + 100_000, () -> {
            if (!closed) {
                handler.accept(words, fields -> finish(words[1], began, fields));
            }
        });
    }

    private void finish(String key, long began, String fields) {
        queue.poll();
        if (!queue.isEmpty()) {
            start(queue.peek());
        }
        if (!closed) {
            var line =
                    "{\"key\":\"" + key + "\",\"start\":0,\"end\":" + (time.nanos() - began) + "e-9," + fields + "}\n";
            listener.stdout(line.getBytes(StandardCharsets.UTF_8));
        }
    }

    @Override
    public void close() {
        closed = true;
    }
}
