package aeterna.chaos.cluster.docker;

import aeterna.chaos.cluster.UserProgram;
import aeterna.chaos.model.Problem;
import aeterna.chaos.model.Words;
import com.github.dockerjava.api.async.ResultCallback;
import com.github.dockerjava.api.model.Frame;
import com.github.dockerjava.api.model.StreamType;
import java.util.concurrent.TimeUnit;

/** A container whose standard streams are connected to this process. Thread-safe. */
public final class AttachedContainer implements UserProgram.RunningProgram {
    private static final int TIMEOUT_SECONDS = 20;

    private final DockerEngine engine;
    private final String id;
    private final UserProgram.ProgramListener listener;
    private final LineInput input = new LineInput();
    private volatile boolean closed;
    private boolean removed;

    /** @param id a container that is created and not started */
    public AttachedContainer(DockerEngine engine, String id, UserProgram.ProgramListener listener) {
        this.engine = engine;
        this.id = id;
        this.listener = listener;
    }

    public String id() {
        return id;
    }

    /** Attaches first, so that no output is missed. */
    public void start(boolean interactive) {
        DockerEngine.ask("start container " + id, () -> {
            var attach = engine.client()
                    .attachContainerCmd(id)
                    .withFollowStream(true)
                    .withStdOut(true)
                    .withStdErr(true);
            var streams = (interactive ? attach.withStdIn(input) : attach).exec(new AttachedStreams());
            if (!streams.awaitStarted(TIMEOUT_SECONDS, TimeUnit.SECONDS)) {
                throw new Problem("Docker did not attach to container " + id, "Run `./chaos doctor` to check Docker.");
            }
            return engine.client().startContainerCmd(id).exec();
        });
    }

    @Override
    public void send(String line) {
        input.add(line);
    }

    /** Removing the container also ends its streams. */
    @Override
    public synchronized void close() {
        closed = true;
        input.end();
        // The Docker client sends nothing from an interrupted thread.
        var interrupted = Thread.interrupted();
        try {
            if (!removed) {
                engine.remove(id);
                removed = true;
            }
        } finally {
            if (interrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }

    private final class AttachedStreams extends ResultCallback.Adapter<Frame> {
        @Override
        public void onNext(Frame frame) {
            if (frame.getStreamType() == StreamType.STDERR) {
                listener.stderr(frame.getPayload());
            } else {
                listener.stdout(frame.getPayload());
            }
        }

        @Override
        public void onComplete() {
            try {
                if (!closed) {
                    listener.exited(DockerEngine.ask(
                            "report the exit code of container " + id,
                            () -> engine.client()
                                    .waitContainerCmd(id)
                                    .start()
                                    .awaitStatusCode(TIMEOUT_SECONDS, TimeUnit.SECONDS)));
                }
            } catch (Problem unknown) {
                listener.lost(unknown.getMessage());
            }
            super.onComplete();
        }

        /** The default would log a stack trace. */
        @Override
        public void onError(Throwable broken) {
            if (!closed) {
                listener.lost(Words.withCause(broken));
            }
            super.onComplete();
        }
    }
}
