package aeterna.chaos.model;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import org.junit.jupiter.api.Test;

class ProblemTest {
    @Test
    void aPositionKeepsTheReasonTheFixAndTheCause() {
        var cause = new IOException();

        var problem = new Problem("no such chart", "Add it.", cause).at("stack.yaml", 3);

        assertThat(problem).hasMessage("stack.yaml:3: no such chart").hasCause(cause);
        assertThat(problem.reason()).isEqualTo("no such chart");
        assertThat(problem.remedy()).isEqualTo("Add it.");
        assertThat(problem.isIn("stack.yaml")).isTrue();
        assertThat(problem.isIn("values.yaml")).isFalse();
    }

    @Test
    void textThatLooksLikeAPositionIsNone() {
        var problem = new Problem("deploy:1: is no image", "Correct it.");

        assertThat(problem.isIn("deploy")).isFalse();
        assertThat(problem.reason()).isEqualTo("deploy:1: is no image");
    }

    @Test
    void aContextMayContainAnyText() {
        var problem = new Problem("other timers", "Record it again.").after("cannot compare (a): (b)");

        assertThat(problem).hasMessage("cannot compare (a): (b): other timers");
        assertThat(problem.reason()).isEqualTo("other timers");
    }
}
