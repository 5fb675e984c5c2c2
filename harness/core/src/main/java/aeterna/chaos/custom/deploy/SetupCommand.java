package aeterna.chaos.custom.deploy;

import aeterna.chaos.cluster.Testbed;
import aeterna.chaos.fault.change.TestbedShell;
import aeterna.chaos.model.LastLines;
import aeterna.chaos.model.Problem;
import aeterna.chaos.process.Programs;
import aeterna.chaos.stackfile.DeployStep.CommandStep;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.commons.codec.digest.DigestUtils;

/** The command of a {@code run} entry. It runs on this machine, with the testbed's kubeconfig. */
public record SetupCommand(CommandStep step, Programs programs, Optional<String> fingerprint) implements RenderedStep {

    /** One call of kubectl that only works on existing objects. A script, a pipe or a substitution could run anything. */
    private static final Pattern ON_EXISTING_OBJECTS =
            Pattern.compile("kubectl( +(-n|--namespace)[ =][^\\s;&|`(]+)? +(exec|cp|wait|rollout) [^\\n;&|`(]*");

    private static final Pattern LOADS_DATA = Pattern.compile(
            "(?i)(?<![a-z])(insert\\s+into|copy\\s.+\\sfrom|pg_restore|mongorestore|mongoimport|loaddata|seeds?|fixtures?|dump)(?![a-z])");
    private static final Pattern MIGRATES = Pattern.compile("(?i)migrat|alter\\s+table");

    /** The fingerprint is taken now, because the command may change the files that it names. */
    static SetupCommand of(CommandStep step, Programs programs) {
        var command = step.place().text();
        var files = Stream.of(command.split("[\\s'\"<>=;&|()]+"))
                .map(word -> checksum(step.directory(), word))
                .collect(Collectors.joining());
        return new SetupCommand(step, programs, Optional.of(DigestUtils.sha256Hex(command + files)));
    }

    /** Empty if the word is not the name of a readable file. */
    private static String checksum(Path directory, String word) {
        try {
            var file = directory.resolve(word);
            return Files.isRegularFile(file) ? new DigestUtils("SHA-256").digestAsHex(file) : "";
        } catch (IOException | InvalidPathException noFile) {
            return "";
        }
    }

    /** Whether the fingerprint covers all its input. A script or a copied directory may have changed unseen. */
    public boolean namesAllItReads() {
        return !mayCreateObjects() && !place().text().contains(" cp ");
    }

    /** Whether the cluster may get objects that the manifests do not show. */
    boolean mayCreateObjects() {
        return !ON_EXISTING_OBJECTS.matcher(place().text().strip()).matches();
    }

    /** Whether its text suggests seed data and no migration. */
    boolean seemsToLoadData() {
        return LOADS_DATA.matcher(place().text()).find()
                && !MIGRATES.matcher(place().text()).find();
    }

    /** @param output receives each line that the command prints */
    void run(Testbed testbed, String namespace, Duration limit, Consumer<String> output) {
        var shell = new TestbedShell(testbed, step.directory(), namespace, limit);
        var last = new LastLines();
        String failure;
        try {
            var exitCode = shell.run(programs, place().text(), output.andThen(last));
            if (exitCode == 0) {
                return;
            }
            failure = "exit code " + exitCode;
        } catch (Problem unfinished) {
            failure = unfinished.getMessage();
        }
        throw place().problem(
                        "the command failed (" + failure + ")" + last.suffix(),
                        "Fix the command, or raise its 'timeout' if it needs more time."
                                + " It gets only the variables that it names: HOME=\"$HOME\" ./script.");
    }
}
