package aeterna.chaos.cli.options;

import aeterna.chaos.image.ImageMode;
import aeterna.chaos.image.Recipe;
import aeterna.chaos.plan.FlavourChoice;
import aeterna.chaos.process.Programs;
import aeterna.chaos.session.Harness;
import aeterna.chaos.session.StackRequest;
import aeterna.chaos.session.Stacks;
import aeterna.chaos.session.TestbedDefaults;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** What {@code ./chaos up} without options would build on this machine now. */
public final class ImageNeeds {
    private ImageNeeds() {}

    /** The recipes and their bases. Queries Docker and the registries, but neither pulls nor builds. */
    public static List<Recipe> unbuilt(Path home, Programs programs, Map<String, String> environment) {
        var stack = new StackRequest(
                Stacks.requireBuiltIn().profile(home, Optional.empty()),
                FlavourChoice.none(),
                Duration.ofMinutes(1),
                false);
        return new Harness(home, "any", ImageMode.AUTO, programs, environment)
                .imageOutlook(TestbedDefaults.provider(""), Optional.of(stack))
                .unbuilt();
    }
}
