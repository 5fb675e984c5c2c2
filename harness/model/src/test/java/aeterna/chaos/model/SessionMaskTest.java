package aeterna.chaos.model;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class SessionMaskTest {
    @Test
    void cookiesAndTokensInALogAreMasked() {
        assertThat(CredentialForms.mask("{\"cookie\":\"theme=dark; sid=abc123\",\"path\":\"/\"}"))
                .isEqualTo("{\"cookie\":\"theme=[redacted]\",\"path\":\"/\"}");
        assertThat(CredentialForms.mask("cannot verify eyJhbGci.eyJzdWIi.c2ln for user 7"))
                .isEqualTo("cannot verify [redacted] for user 7");
        assertThat(CredentialForms.mask("the cookie sid is missing")).isEqualTo("the cookie sid is missing");
    }
}
