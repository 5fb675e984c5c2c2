package aeterna.chaos.client;

import java.util.HashMap;
import java.util.Locale;
import java.util.Map;

/** Forms of a key for generated requests whose fields cannot take {@code ${letters}}. Each differs between keys. */
public enum FreshValue {
    /** Eight lowercase letters. */
    WORD,
    /** Eight uppercase letters. */
    CODE,
    /** Ten digits that fit a 32-bit column. */
    NUMBER,
    /** A UUID that, unlike {@code ${uuid}}, a read need not return. */
    GUID;

    private static final int LETTERS = 8;
    private static final long BILLION = 1_000_000_000;

    /** Its text for a key. */
    public String of(String key) {
        return switch (this) {
            case WORD -> Placeholder.LETTERS.of(key).substring(0, LETTERS);
            case CODE -> WORD.of(key).toUpperCase(Locale.ROOT);
            case NUMBER -> Long.toString(BILLION + Long.parseLong(Placeholder.INT.of(key)) % BILLION);
            case GUID -> Placeholder.UUID.of(key);
        };
    }

    /** All of them, by their names in a template. */
    public static Map<String, String> all(String key) {
        var values = new HashMap<String, String>();
        for (var form : key.isEmpty() ? new FreshValue[0] : values()) {
            values.put(form.name(), form.of(key));
        }
        return values;
    }

    /** Its placeholder. */
    public String template() {
        return "${" + name() + "}";
    }
}
