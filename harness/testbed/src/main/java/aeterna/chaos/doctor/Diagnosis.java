package aeterna.chaos.doctor;

import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * The result of checking one prerequisite.
 *
 * @param seen the observed state
 * @param remedy the manual fix, in full sentences; empty if the state is OK
 * @param fix the automatic fix, if there is one
 */
public record Diagnosis(String subject, State state, String seen, String remedy, Optional<AutoFix> fix) {
    /** Whether the prerequisite is met. */
    public enum State {
        OK,
        /** The harness works, but not as well as it could. */
        WARNING,
        MISSING;

        @Override
        public String toString() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /** Something the doctor can do, as root on Debian. */
    public sealed interface AutoFix {
        /** Install Debian packages. */
        record Packages(List<String> names) implements AutoFix {
            @Override
            public String toString() {
                return "apt-get install " + String.join(" ", names);
            }
        }

        /** Get a Go that is new enough. */
        record Toolchain() implements AutoFix {
            @Override
            public String toString() {
                return "download a current Go toolchain as a Go module";
            }
        }

        /** Configure and start the container engine. */
        record StartEngine() implements AutoFix {
            @Override
            public String toString() {
                return "start dockerd, which keeps running; without CAP_SYS_RESOURCE, first make "
                        + EngineSetup.RUNTIME_PATH + " the default runtime in " + EngineSetup.CONFIG;
            }
        }

        /** Raise a limit of the kernel. */
        record KernelSetting(String name, long value) implements AutoFix {
            @Override
            public String toString() {
                return "sysctl -w " + name + "=" + value;
            }
        }
    }

    public static Diagnosis ok(String subject, String seen) {
        return new Diagnosis(subject, State.OK, seen, "", Optional.empty());
    }

    static Diagnosis warning(String subject, String seen, String remedy) {
        return new Diagnosis(subject, State.WARNING, seen, remedy, Optional.empty());
    }

    public static Diagnosis missing(String subject, String seen, String remedy) {
        return new Diagnosis(subject, State.MISSING, seen, remedy, Optional.empty());
    }

    Diagnosis fixedBy(AutoFix howTo) {
        return new Diagnosis(subject, state, seen, remedy, Optional.of(howTo));
    }
}
