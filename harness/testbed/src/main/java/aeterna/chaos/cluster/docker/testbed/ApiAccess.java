package aeterna.chaos.cluster.docker.testbed;

import aeterna.chaos.cluster.Cluster;
import aeterna.chaos.model.Problem;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * A lazy connection to a testbed's Kubernetes API. Connecting takes seconds of CPU time, which must not delay thawing nodes. Thread-safe.
 */
final class ApiAccess implements AutoCloseable {
    private final Supplier<String> read;
    private final Function<String, Cluster> connect;
    private final Path file;

    private Optional<Cluster> connected = Optional.empty();
    private String text = "";

    /**
     * @param read returns the text of the testbed's kubeconfig
     * @param connect makes a connection from a kubeconfig's text
     * @param file where the kubeconfig is kept for kubectl
     */
    ApiAccess(Supplier<String> read, Function<String, Cluster> connect, Path file) {
        this.read = read;
        this.connect = connect;
        this.file = file;
    }

    synchronized Cluster cluster() {
        if (connected.isEmpty()) {
            text = read.get();
            write();
            connected = Optional.of(connect.apply(text));
        }
        return connected.get();
    }

    /** The file is written again, because a tool that the user has pointed at it may have selected another cluster. */
    synchronized Path kubeconfig() {
        cluster();
        write();
        return file;
    }

    /** Readable by its owner alone: it holds the cluster's admin key. */
    private void write() {
        var folder = file.getParent();
        try {
            Files.createDirectories(folder);
            var half = Files.createTempFile(folder, "", ".kubeconfig");
            Files.writeString(half, text);
            Files.move(half, file, StandardCopyOption.REPLACE_EXISTING);
        } catch (IOException unwritable) {
            throw new Problem(
                    "the kubeconfig " + file + " cannot be written: " + unwritable.getMessage(),
                    "Check that the directory is writable and the disk is not full.",
                    unwritable);
        }
    }

    @Override
    public synchronized void close() {
        connected.ifPresent(Cluster::close);
    }
}
