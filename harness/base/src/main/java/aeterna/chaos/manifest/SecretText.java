package aeterna.chaos.manifest;

import aeterna.chaos.yaml.Yaml;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Map;
import java.util.TreeMap;

/** Decodes a Secret's {@code data} and {@code stringData}. */
public final class SecretText {
    private SecretText() {}

    /** The values by key, in Latin-1 so that binary data is preserved. */
    public static Map<String, String> of(Yaml secret) {
        return of(secret, StandardCharsets.ISO_8859_1);
    }

    /** None if a value is not Base64. Placeholders are common in committed Secrets, and the API server reports them. */
    public static Map<String, String> ifValid(Yaml secret) {
        try {
            return of(secret);
        } catch (IllegalArgumentException notBase64) {
            return Map.of();
        }
    }

    public static Map<String, String> of(Yaml secret, Charset charset) {
        var texts = new TreeMap<String, String>();
        secret.textsAt("data")
                .forEach((key, value) ->
                        texts.put(key, new String(Base64.getMimeDecoder().decode(value), charset)));
        secret.textsAt("stringData")
                .forEach((key, value) -> texts.put(key, new String(value.getBytes(StandardCharsets.UTF_8), charset)));
        return texts;
    }
}
