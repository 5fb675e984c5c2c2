package org.example;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.context.ApplicationContext;

/** An ordinary test, which needs no cluster. */
@SpringBootTest(properties = "notes.password=unused")
class NotesTest {
    @Test
    void theHarnessAddsNoClientsToTheApplication(@Autowired ApplicationContext application) {
        assertThat(application.getBeanDefinitionNames())
                .contains("notes")
                .noneMatch(name -> name.matches("(?i).*(mongo|redis|kafka|rabbit|gson).*"));
    }
}
