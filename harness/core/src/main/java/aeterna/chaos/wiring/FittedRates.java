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
 * The request rates that fitted a reference in earlier gates, so that the next gate need not begin again at a lower one. Each experiment
 * that needs less than the full rates has one file for each size of host.
 *
 * @param warn hears that a rate could not be stored
 */
record FittedRates(Path folder, HostSpeed host, Consumer<String> warn) {
    /** Empty for the full rates. A file that is missing or damaged costs only an attempt. */
    Optional<Integer> percent(String experiment) {
        try {
            return Optional.of(Integer.parseInt(Files.readString(file(experiment))))
                    .filter(percent -> percent >= ExperimentConditions.LOWEST_FITTED_RATE
                            && percent < ExperimentConditions.FULL_RATE);
        } catch (IOException | NumberFormatException _) {
            return Optional.empty();
        }
    }

    void keep(String experiment, int percent) {
        try {
            if (percent < ExperimentConditions.FULL_RATE) {
                Files.createDirectories(folder);
                Files.writeString(file(experiment), Integer.toString(percent));
            } else {
                Files.deleteIfExists(file(experiment));
            }
        } catch (IOException unwritable) {
            warn.accept("the request rate is not cached: " + Words.of(unwritable));
        }
    }

    /** What fitted beside other programs must not lower the load on a quiet host. */
    private Path file(String experiment) {
        var key = List.of(experiment, host.cpus(), host.freeCpus().map(Math::round));
        return folder.resolve(DigestUtils.sha256Hex(key.toString()));
    }
}
