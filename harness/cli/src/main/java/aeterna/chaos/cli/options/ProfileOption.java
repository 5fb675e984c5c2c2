package aeterna.chaos.cli.options;

import aeterna.chaos.format.RunOption;
import aeterna.chaos.stack.Profile;
import java.nio.file.Path;

/** How the stack is configured; used as a picocli mixin. */
public final class ProfileOption extends DeclaredOptions {
    public ProfileOption() {
        super(RunOption.PROFILE);
    }

    String name() {
        return values().text(RunOption.PROFILE);
    }

    boolean isGiven() {
        return values().given(RunOption.PROFILE).isPresent();
    }

    public Profile read(Path home) {
        return Profile.read(home.resolve("stack"), name());
    }
}
