package aeterna.chaos.cluster.docker.testbed;

import aeterna.chaos.cluster.Provider;
import aeterna.chaos.cluster.Provider.ReservedFor;
import aeterna.chaos.model.Problem;
import aeterna.chaos.time.Timekeeper;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;

/**
 * A file lock that keeps two local processes from changing one testbed. The kernel releases it when the process exits, but not when it is
 * suspended.
 */
public final class TestbedLock implements Provider.Reservation {
    /** A rollback takes seconds, or up to 30 s if nodes must be powered on. */
    private static final Duration WHILE_UNDOING = Duration.ofSeconds(60);

    private final FileChannel channel;

    private TestbedLock(FileChannel channel) {
        this.channel = channel;
    }

    /** Acquires the lock, or fails and names its holder. Waits if the holder is only rolling back a killed run. */
    public static TestbedLock take(Path folder, String testbed, ReservedFor reservedFor, Timekeeper time) {
        var file = folder.resolve(testbed + ".lock");
        try {
            Files.createDirectories(folder);
            var channel = FileChannel.open(
                    file, StandardOpenOption.CREATE, StandardOpenOption.READ, StandardOpenOption.WRITE);
            if (!locked(channel, time)) {
                var holder = Holder.read(channel);
                channel.close();
                throw new Problem(
                        "another run is using the testbed " + testbed + " (process " + holder.pid()
                                + (holder.undoing() ? ", which is rolling back the faults of a killed run)" : ")"),
                        "Wait for that process to finish, or stop it.");
            }
            channel.truncate(0);
            var holder = new Holder(Long.toString(ProcessHandle.current().pid()), reservedFor == ReservedFor.UNDO);
            channel.write(StandardCharsets.UTF_8.encode(holder.text()), 0);
            return new TestbedLock(channel);
        } catch (IOException unwritable) {
            throw new Problem(
                    "the lock file " + file + " cannot be written: " + unwritable.getMessage(),
                    "Check that the directory is writable and the disk is not full.",
                    unwritable);
        }
    }

    private static boolean locked(FileChannel channel, Timekeeper time) throws IOException {
        return tryLock(channel)
                || (Holder.read(channel).undoing() && time.eventually(WHILE_UNDOING, () -> tryLock(channel)));
    }

    private static boolean tryLock(FileChannel channel) throws IOException {
        try {
            return channel.tryLock() != null;
        } catch (OverlappingFileLockException sameProcess) {
            return false;
        }
    }

    /** The contents of the lock file. */
    private record Holder(String pid, boolean undoing) {
        private static final String UNDOING = " undoing";

        static Holder read(FileChannel channel) throws IOException {
            var bytes = ByteBuffer.allocate(64);
            channel.read(bytes, 0);
            var text = new String(bytes.array(), 0, bytes.position(), StandardCharsets.UTF_8).strip();
            return new Holder(text.replace(UNDOING, ""), text.endsWith(UNDOING));
        }

        String text() {
            return pid + (undoing ? UNDOING : "");
        }
    }

    @Override
    public void close() {
        try {
            channel.close();
        } catch (IOException closedAnyway) {
            // Nothing was buffered in it; the lock ends with the channel in every case.
        }
    }
}
