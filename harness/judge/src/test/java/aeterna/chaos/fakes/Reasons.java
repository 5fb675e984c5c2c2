package aeterna.chaos.fakes;

import aeterna.chaos.model.Finding;
import aeterna.chaos.model.Remark;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Everything that findings say, for assertions that do not depend on which field says it. */
public final class Reasons {
    private Reasons() {}

    public static String full(Finding finding) {
        return Stream.concat(
                        Stream.of(finding.because()), finding.remarks().stream().map(Remark::text))
                .collect(Collectors.joining("; "));
    }

    public static String full(List<Finding> findings) {
        return findings.stream().map(Reasons::full).collect(Collectors.joining("; "));
    }
}
