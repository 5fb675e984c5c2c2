package aeterna.chaos.stack;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** A component that may not become whole by itself: its clients would help it without knowing, or an administrator would. */
public interface NeedsHelp {
    /**
     * Does what they would do; asked again and again while the stack is not steady and no client works on it.
     *
     * @return what people should know of it; mostly nothing
     */
    Optional<String> help();

    /** Helps each of the components that may need it; what was done, a line for each. */
    static List<String> helpAll(List<Component> components) {
        var done = new ArrayList<String>();
        for (var component : components) {
            if (component instanceof NeedsHelp helpless) {
                try {
                    helpless.help().ifPresent(what -> done.add(component.id() + ": " + what));
                } catch (RuntimeException notYet) {
                    // The checks say why.
                }
            }
        }
        return done;
    }
}
