package aeterna.chaos.client.http;

import static org.assertj.core.api.Assertions.assertThat;

import aeterna.chaos.client.FreshValue;
import aeterna.chaos.client.Placeholder;
import aeterna.chaos.client.Redaction;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class HttpConversationTest {
    @Test
    void aSavedValueIsMaskedAndAGeneratedTextIsNot() {
        var values = new HashMap<>(FreshValue.all("key"));
        values.put("CODE", "saved-from-a-login");
        var conversation =
                new HttpConversation(null, null, new Redaction(List.of()), new RequestValues("key", values, Map.of()));
        var generated = Placeholder.LETTERS.of("key");

        assertThat(conversation.redacted(generated + " saved-from-a-login")).isEqualTo(generated + " [redacted]");
    }
}
