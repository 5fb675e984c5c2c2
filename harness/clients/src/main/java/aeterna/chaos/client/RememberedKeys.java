package aeterna.chaos.client;

import java.security.InvalidKeyException;
import java.security.NoSuchAlgorithmException;
import java.security.Provider;
import java.security.Security;
import java.security.spec.InvalidKeySpecException;
import java.security.spec.KeySpec;
import java.util.Arrays;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import javax.crypto.SecretKey;
import javax.crypto.SecretKeyFactory;
import javax.crypto.SecretKeyFactorySpi;
import javax.crypto.spec.PBEKeySpec;

/** Caches SCRAM's key derivation, which is slow by design. Repeating it for each connection would take CPU from the database. */
public final class RememberedKeys extends Provider {
    private static final long serialVersionUID = 1;
    private static final String FACTORY = "SecretKeyFactory";
    private static final String ALGORITHM = "PBKDF2WithHmacSHA256";

    private RememberedKeys(SecretKeyFactory slow) {
        super("aeterna-chaos", "1", "remembers the keys derived from passwords");
        putService(new CachingService(this, slow));
    }

    /** Registers the provider ahead of the JDK's, for the whole process. Idempotent. */
    public static void install() {
        try {
            Security.insertProviderAt(beforeTheRuntimes(), 1);
        } catch (NoSuchAlgorithmException without) {
            // A SCRAM login will report the missing algorithm.
        }
    }

    static Provider beforeTheRuntimes() throws NoSuchAlgorithmException {
        return new RememberedKeys(SecretKeyFactory.getInstance(ALGORITHM));
    }

    private static final class CachingService extends Service {
        private final Map<Derivation, SecretKey> keys = new ConcurrentHashMap<>();
        private final SecretKeyFactory slow;

        CachingService(Provider provider, SecretKeyFactory slow) {
            super(provider, FACTORY, ALGORITHM, Factory.class.getName(), null, null);
            this.slow = slow;
        }

        @Override
        public Object newInstance(Object parameter) {
            return new Factory();
        }

        private final class Factory extends SecretKeyFactorySpi {
            @Override
            protected SecretKey engineGenerateSecret(KeySpec spec) throws InvalidKeySpecException {
                if (!(spec instanceof PBEKeySpec password)) {
                    return slow.generateSecret(spec);
                }
                var derivation = Derivation.of(password);
                var known = keys.get(derivation);
                if (known != null) {
                    return known;
                }
                var key = slow.generateSecret(spec);
                keys.put(derivation, key);
                return key;
            }

            @Override
            protected KeySpec engineGetKeySpec(SecretKey key, Class<?> kind) throws InvalidKeySpecException {
                return slow.getKeySpec(key, kind);
            }

            @Override
            protected SecretKey engineTranslateKey(SecretKey key) throws InvalidKeyException {
                return slow.translateKey(key);
            }
        }
    }

    /** What a key depends on. */
    private record Derivation(String password, String salt, int iterations, int length) {
        static Derivation of(PBEKeySpec spec) {
            return new Derivation(
                    String.valueOf(spec.getPassword()),
                    Arrays.toString(spec.getSalt()),
                    spec.getIterationCount(),
                    spec.getKeyLength());
        }
    }
}
