package aeterna.chaos.fault.change;

import aeterna.chaos.model.Undo;
import aeterna.chaos.time.Timekeeper;
import java.util.List;
import java.util.Optional;

/**
 * Runs a command, which may change any object of the stack's namespace.
 *
 * @param witness exits with 0 while the command's other effects are present, and otherwise with 1
 * @param reversal removes those effects
 */
public record CommandChange(TestbedShell shell, String command, Optional<String> witness, Optional<String> reversal)
        implements ChangeAction {
    @Override
    public ChangeScope scope() {
        return new ChangeScope(List.of(), List.of(shell.namespace()));
    }

    @Override
    public void perform(Timekeeper time) {
        shell.run(command, 0);
    }

    @Override
    public Optional<Boolean> otherEffect() {
        return witness.map(test -> shell.run(test, 1) == 0);
    }

    @Override
    public List<Undo> undo() {
        return reversal.stream()
                .<Undo>map(text -> new Undo.UndoCommand(
                        shell.testbed().cluster().uid(),
                        text,
                        shell.directory().toString(),
                        shell.namespace(),
                        shell.timeout()))
                .toList();
    }
}
