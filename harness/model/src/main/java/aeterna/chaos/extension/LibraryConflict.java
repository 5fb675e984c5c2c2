package aeterna.chaos.extension;

import aeterna.chaos.model.Problem;
import aeterna.chaos.model.Words;

/** Explains a missing class or method. In another project's build, that project selects the versions of the harness's libraries. */
public final class LibraryConflict {
    private LibraryConflict() {}

    public static Problem of(LinkageError error) {
        return new Problem(
                "a library is missing, or has another version than the harness needs: " + Words.withCause(error),
                "With Spring Boot, depend on aeterna-chaos-junit. Otherwise use the version in the harness's POM, or keep the"
                        + " scenarios in a module of their own. See docs/guides/java.md.",
                error);
    }
}
