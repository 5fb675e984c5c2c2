package aeterna.chaos.wiring;

import aeterna.chaos.model.ExperimentConditions;
import aeterna.chaos.model.HostSpeed;
import aeterna.chaos.model.Words;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.apache.commons.codec.digest.DigestUtils;

/**
 * The request rates at which a gate begins, so that it need not begin again at a lower one: those that the host's size allows, or
 * the lower ones that fitted the reference in earlier gates. Each experiment has one file for each size of host.
 *
 * @param warn hears that a rate could not be stored
 */
record FittedRates(Path folder, HostSpeed host, Consumer<String> warn) {
    /** The full rates need one idle CPU beside the nodes' daemons, the stack and the harness, which often use more than one. */
    private static final int CPUS_FOR_FULL_RATES = 3;

    /** The cache never raises the load, so that a gate sees as much without it. */
    int percent(String experiment) {
        var most = ExperimentConditions.FULL_RATE / (freeCpus() < CPUS_FOR_FULL_RATES ? 2 : 1);
        return fitted(experiment).filter(percent -> percent < most).orElse(most);
    }

    /** A file that is missing or damaged costs only an attempt. */
    private Optional<Integer> fitted(String experiment) {
        try {
            return Optional.of(Integer.parseInt(Files.readString(file(experiment))))
                    .filter(percent -> percent >= ExperimentConditions.LOWEST_FITTED_RATE);
        } catch (IOException | NumberFormatException _) {
            return Optional.empty();
        }
    }

    void keep(String experiment, int percent) {
        try {
            Files.createDirectories(folder);
            Files.writeString(file(experiment), Integer.toString(percent));
        } catch (IOException unwritable) {
            warn.accept("the request rate is not cached: " + Words.of(unwritable));
        }
    }

    /** What fitted beside other programs must not lower the load on a quiet host. */
    private Path file(String experiment) {
        var key = List.of(experiment, host.cpus(), freeCpus());
        return folder.resolve(DigestUtils.sha256Hex(key.toString()));
    }

    private long freeCpus() {
        return Math.round(host.freeCpus().orElse((double) host.cpus()));
    }
}
