package aeterna.chaos.custom.deploy;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Decides which {@code run} entries an upgrade and its rollback run. Two versions share a command if its text is the same. */
final class UpgradeCommands {
    private final DeployedVersion reference;
    private final DeployedVersion release;
    private final Set<String> undecided = new LinkedHashSet<>();

    /** Seed data fits the schema of its own version, and loading it again would also distort the measurement. */
    UpgradeCommands(DeployedVersion reference, DeployedVersion release) {
        this.reference = reference;
        this.release = release;
        Stream.concat(reference.commands(), release.commands())
                .filter(command -> once(command).isEmpty() && command.seemsToLoadData())
                .forEach(this::leaveOut);
    }

    /** The release's mark comes first, so that a pull request can add or correct it. */
    private Optional<Boolean> once(SetupCommand command) {
        return Stream.concat(release.commands(), reference.commands())
                .filter(other -> text(other).equals(text(command)))
                .flatMap(other -> other.step().once().stream())
                .findFirst();
    }

    private static String text(SetupCommand command) {
        return command.place().text();
    }

    /** Whether only a repetition can show that a command of the reference is fit for every release. */
    boolean needsTrial(SetupCommand command) {
        return once(command).isEmpty() && !undecided.contains(text(command));
    }

    void leaveOut(SetupCommand command) {
        undecided.add(text(command));
    }

    /** The commands that run in neither step although the stack file does not say so. */
    List<String> leftOut() {
        return List.copyOf(undecided);
    }

    boolean runsInUpgrade(SetupCommand command) {
        return once(command).orElse(false)
                ? reference.commands().noneMatch(other -> text(other).equals(text(command)))
                : !undecided.contains(text(command));
    }

    boolean runsInRollback(SetupCommand command) {
        return !once(command).orElse(false) && !undecided.contains(text(command));
    }
}
