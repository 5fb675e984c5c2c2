package aeterna.chaos.session;

import aeterna.chaos.stackfile.ExperimentsFile;
import java.util.List;

/**
 * The experiments of a file that {@code --experiments} names.
 *
 * @param names those to run; empty for all
 */
public record ExperimentsRequest(ExperimentsFile file, List<String> names) {
    public ExperimentsRequest {
        names = List.copyOf(names);
    }
}
