package aeterna.chaos.cluster.docker.node;

import aeterna.chaos.cluster.docker.DockerEngine;
import aeterna.chaos.cluster.docker.Labels;
import com.github.dockerjava.api.async.ResultCallback;
import com.github.dockerjava.api.model.Frame;
import java.io.IOException;
import java.net.Socket;
import org.apache.commons.io.IOUtils;

/** Carries a TCP connection through Docker's API to an address on a testbed's network, so that no port has to be published. */
public final class NetopsPipe extends ResultCallback.Adapter<Frame> {
    private final Socket local;

    private NetopsPipe(Socket local) {
        this.local = local;
    }

    /** Returns at once. The socket is closed when either side ends the connection. */
    public static void open(DockerEngine engine, String testbed, String address, Socket local) throws IOException {
        var input = local.getInputStream();
        DockerEngine.ask("connect to " + address + " through Docker", () -> {
            var exec = engine.client()
                    .execCreateCmd(testbed + "-" + Labels.RESIDENT)
                    .withAttachStdin(true)
                    .withAttachStdout(true)
                    .withCmd(Netops.PROGRAM, "pipe", address)
                    .exec();
            return engine.client().execStartCmd(exec.getId()).withStdIn(input).exec(new NetopsPipe(local));
        });
    }

    @Override
    public void onNext(Frame frame) {
        try {
            local.getOutputStream().write(frame.getPayload());
        } catch (IOException closed) {
            IOUtils.closeQuietly(this);
        }
    }

    @Override
    public void close() throws IOException {
        try (local) {
            super.close();
        }
    }
}
