package aeterna.chaos.cluster.docker.node;

import aeterna.chaos.cluster.docker.LineInput;
import aeterna.chaos.cluster.state.Subscription;
import aeterna.chaos.model.Problem;
import com.github.dockerjava.api.DockerClient;
import com.github.dockerjava.api.async.ResultCallback;
import com.github.dockerjava.api.model.Frame;
import com.github.dockerjava.api.model.StreamType;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * A long-lived netops process that reads commands from standard input. A {@code docker exec} per command would take 0.1 s, or 1 s on a busy
 * host. It exits when the connection closes, and therefore with this process. Thread-safe.
 */
final class NetopsChannel extends ResultCallback.Adapter<Frame> {
    private static final JsonMapper JSON = JsonMapper.shared();

    private final LineInput questions = new LineInput();
    private final Map<Long, Pending> pending = new ConcurrentHashMap<>();
    private final AtomicLong last = new AtomicLong();
    private final ByteArrayOutputStream half = new ByteArrayOutputStream();
    private final Queue<String> trouble = new ConcurrentLinkedQueue<>();
    private volatile boolean broken;

    private NetopsChannel() {}

    /** Starts the program as a process of that container. */
    static NetopsChannel open(DockerClient engine, String exec) {
        var channel = new NetopsChannel();
        engine.execStartCmd(exec).withStdIn(channel.questions).exec(channel);
        return channel;
    }

    /** False once the connection is closed. */
    boolean usable() {
        return !broken;
    }

    /** Runs a command to completion, or starts it detached. Returns one JSON object per output line. */
    List<JsonNode> ask(List<String> command, boolean detached, Duration timeout) throws InterruptedException {
        var lines = new ArrayList<JsonNode>();
        var question = Map.of("id", last.incrementAndGet(), "arguments", command, "detached", detached);
        var running = begin(question, command.get(0), lines::add);
        try {
            running.ended().get(timeout.toMillis(), TimeUnit.MILLISECONDS);
            return lines;
        } catch (TimeoutException hung) {
            throw unanswered("netops " + command.get(0) + " timed out after " + timeout.toSeconds() + " s");
        } catch (ExecutionException failed) {
            throw failed.getCause() instanceof Problem problem ? problem : unanswered(failed.getMessage());
        } finally {
            pending.remove(running.id());
        }
    }

    /**
     * Runs a command until the subscription is closed.
     *
     * @param lines receives each output line
     * @param trouble receives the reason if the command fails
     */
    Subscription follow(List<String> command, Consumer<JsonNode> lines, Consumer<String> trouble) {
        var running = begin(Map.of("id", last.incrementAndGet(), "arguments", command), command.get(0), lines);
        var told = running.ended().whenComplete((nothing, failure) -> {
            pending.remove(running.id());
            if (failure != null) {
                trouble.accept(failure.getMessage());
            }
        });
        return () -> {
            if (!told.isDone()) {
                questions.add(JSON.writeValueAsString(Map.of("id", running.id(), "stop", true)));
            }
        };
    }

    private Pending begin(Map<String, ?> question, String what, Consumer<JsonNode> lines) {
        var asked = new Pending((Long) question.get("id"), what, lines, new CompletableFuture<>());
        pending.put(asked.id(), asked);
        questions.add(JSON.writeValueAsString(question));
        if (broken) {
            end();
        }
        return asked;
    }

    private record Pending(long id, String what, Consumer<JsonNode> lines, CompletableFuture<Void> ended) {}

    @Override
    public void onNext(Frame frame) {
        if (frame.getStreamType() == StreamType.STDERR) {
            trouble.add(new String(frame.getPayload(), StandardCharsets.UTF_8));
            return;
        }
        // Frames end anywhere, also within a character.
        for (var one : frame.getPayload()) {
            if (one != '\n') {
                half.write(one);
                continue;
            }
            hear(JSON.readTree(half.toByteArray()));
            half.reset();
        }
    }

    private void hear(JsonNode answer) {
        var asked = pending.get(answer.get("id").asLong());
        if (asked == null) {
            return; // The caller has timed out.
        }
        if (!answer.path("ended").asBoolean(false)) {
            asked.lines().accept(answer.get("line"));
        } else if (answer.get("code").asInt() == 0) {
            asked.ended().complete(null);
        } else {
            asked.ended()
                    .completeExceptionally(unanswered("netops " + asked.what() + " exited with code "
                            + answer.get("code").asInt() + ": "
                            + answer.path("trouble").asString("")));
        }
    }

    @Override
    public void onComplete() {
        end();
        super.onComplete();
    }

    @Override
    public void onError(Throwable lost) {
        trouble.add(String.valueOf(lost.getMessage()));
        end();
        super.onError(lost);
    }

    private void end() {
        broken = true;
        questions.end();
        pending.values()
                .forEach(asked -> asked.ended()
                        .completeExceptionally(unanswered("the helper process exited before it completed netops "
                                + asked.what() + ": " + String.join("", trouble).strip())));
    }

    static Problem unanswered(String what) {
        return new Problem(what, "Check that the testbed's containers are running with `./chaos status`.");
    }

    /** Ends the process. */
    void hangUp() {
        end();
        try {
            close();
        } catch (IOException closedAlready) {
            // Already closed.
        }
    }
}
