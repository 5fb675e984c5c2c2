package aeterna.chaos.yaml;

import aeterna.chaos.model.Problem;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** Collects a file's errors to report them together, in the order in which they were added. */
public final class ValidationErrors {
    private record ValidationError(Problem first, List<Integer> furtherLines) {
        @Override
        public String toString() {
            int last = furtherLines.size() - 1;
            return first.getMessage()
                    + switch (furtherLines.size()) {
                        case 0 -> "";
                        case 1 -> " (line " + furtherLines.get(0) + " too)";
                        default ->
                            furtherLines.subList(0, last).stream()
                                            .map(String::valueOf)
                                            .collect(Collectors.joining(", ", " (lines ", " and "))
                                    + furtherLines.get(last) + " too)";
                    };
        }
    }

    private final Map<String, ValidationError> found = new LinkedHashMap<>();

    /**
     * Records an error. Identical errors are merged, with all their lines.
     *
     * @param remedy the fix, in full sentences
     */
    public void add(Yaml where, String what, String remedy) {
        var known = found.get(what);
        if (known == null) {
            found.put(what, new ValidationError(where.problem(what, remedy), new ArrayList<>()));
        } else {
            known.furtherLines().add(where.line() + 1);
        }
    }

    /** Returns the value, or records its {@link Problem} and returns empty. */
    public <T> Optional<T> reading(Supplier<T> value) {
        try {
            return Optional.of(value.get());
        } catch (Problem problem) {
            found.putIfAbsent(problem.getMessage(), new ValidationError(problem, List.of()));
            return Optional.empty();
        }
    }

    /** Runs the action and records its {@link Problem}, if any. */
    public void attempt(Runnable reading) {
        reading(() -> {
            reading.run();
            return true;
        });
    }

    /**
     * Throws one {@link Problem} with all errors, if there are any.
     *
     * @param file the file name as it appears in the errors
     * @param what the consequence, such as {@code cannot be a testbed}
     * @param example a sentence that points to an example
     */
    public void throwIfAny(String file, String what, String example) {
        var all = List.copyOf(found.values());
        if (all.size() == 1) {
            var only = all.get(0);
            throw new Problem(only.toString(), only.first().remedy(), only.first());
        }
        if (!all.isEmpty()) {
            throw new Problem(
                    all.stream()
                            .map(error -> error + ". " + error.first().remedy())
                            .map(error -> "\n  " + error.replace(file + ":", "line "))
                            .collect(Collectors.joining(
                                    "", file + " " + what + ", for " + all.size() + " reasons:", "")),
                    example);
        }
    }
}
