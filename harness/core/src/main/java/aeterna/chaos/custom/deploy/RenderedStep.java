package aeterna.chaos.custom.deploy;

import aeterna.chaos.stackfile.DeployStep;
import aeterna.chaos.yaml.Yaml;
import java.time.Duration;
import java.util.Optional;

/** An entry of a {@code deploy} list that is ready to be carried out. */
public sealed interface RenderedStep permits RenderedSource, SetupCommand {
    DeployStep step();

    /** The position of its path, URL or command in the stack file. */
    default Yaml place() {
        return step().place();
    }

    /** How long it may take; empty for the value of {@code --steady-within}. */
    default Optional<Duration> timeout() {
        return step().timeout();
    }

    /** A checksum of what can be done only once in a deployment; empty if the whole step can be repeated. */
    Optional<String> fingerprint();
}
