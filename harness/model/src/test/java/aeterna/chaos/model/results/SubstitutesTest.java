package aeterna.chaos.model.results;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class SubstitutesTest {
    private static final Substitutes WHOLE =
            new Substitutes(List.of(Substitutes.NODE_IMAGE, "Qdrant server"), Set.of("postgres", "qdrant"));

    @Test
    void aComponentThatWasNotDeployedLacksNoSubstitute() {
        assertThat(WHOLE.lackedBy(new Substitutes(List.of(Substitutes.NODE_IMAGE), Set.of("postgres"))))
                .isEmpty();
        assertThat(WHOLE.lackedBy(new Substitutes(List.of(Substitutes.NODE_IMAGE), WHOLE.components())))
                .containsExactly("Qdrant server");
    }

    @Test
    void theNodeImageCountsWhateverWasDeployed() {
        assertThat(WHOLE.lackedBy(new Substitutes(List.of(), Set.of("postgres"))))
                .containsExactly(Substitutes.NODE_IMAGE);
    }
}
