package aeterna.chaos.client;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.security.Provider;
import java.util.HexFormat;
import java.util.List;
import javax.crypto.SecretKey;
import javax.crypto.SecretKeyFactory;
import javax.crypto.spec.PBEKeySpec;
import org.junit.jupiter.api.Test;

class RememberedKeysTest {
    private static final String SCRAM = "PBKDF2WithHmacSHA256";

    private final Provider remembered = RememberedKeys.beforeTheRuntimes();

    RememberedKeysTest() throws Exception {}

    @Test
    void aKeyIsTheRuntimesOwnAndDerivedOnce() throws Exception {
        var first = derive("secret", "salt", 4096);

        assertThat(first.getEncoded())
                .isEqualTo(SecretKeyFactory.getInstance(SCRAM)
                        .generateSecret(spec("secret", "salt", 4096))
                        .getEncoded());
        assertThat(derive("secret", "salt", 4096)).isSameAs(first);
    }

    @Test
    void whateverDiffersGivesAnotherKey() throws Exception {
        assertThat(List.of(
                        derive("secret", "salt", 2),
                        derive("secreT", "salt", 2),
                        derive("secret", "pepper", 2),
                        derive("secret", "salt", 3)))
                .extracting(key -> HexFormat.of().formatHex(key.getEncoded()))
                .doesNotHaveDuplicates();
    }

    private SecretKey derive(String password, String salt, int iterations) throws Exception {
        return SecretKeyFactory.getInstance(SCRAM, remembered).generateSecret(spec(password, salt, iterations));
    }

    private static PBEKeySpec spec(String password, String salt, int iterations) {
        return new PBEKeySpec(password.toCharArray(), salt.getBytes(StandardCharsets.UTF_8), iterations, 256);
    }
}
