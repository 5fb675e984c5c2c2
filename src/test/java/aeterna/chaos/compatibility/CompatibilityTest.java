package aeterna.chaos.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import org.apiguardian.api.API;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Every type and member that a scenario could use in a release still compiles. docs/reference/api.md describes the listings. */
public class CompatibilityTest {
    private static final Path LISTINGS = Path.of("src/test/released/api");
    private static final String HERE = CompatibilityTest.class.getCanonicalName();

    @ParameterizedTest
    @ValueSource(strings = {"39a2f9a", "217d76d", "92a772fd", "7d043323", "9f2acc17", "05aee698", "c7bf2eaa"})
    void theApiOfAReleaseStillCompiles(String release) throws IOException {
        var listing = Files.readAllLines(LISTINGS.resolve(release + ".txt"));
        assertThat(listing).hasSizeGreaterThan(700).contains("class aeterna.chaos.run.Experiment");

        var breaks = SourceCompatibility.breaks(listing);

        var unexplained = new HashMap<>(breaks);
        for (var line : Files.readAllLines(LISTINGS.resolve("exceptions.txt"))) {
            if (line.startsWith(release + " ")) {
                var exception = line.substring(release.length() + 1);
                assertThat(breaks.keySet())
                        .as("the exception %s is still needed", line)
                        .anyMatch(signature -> signature.startsWith(exception));
                unexplained.keySet().removeIf(signature -> signature.startsWith(exception));
            }
        }
        assertThat(unexplained)
                .as("signatures of %s that no longer compile", release)
                .isEmpty();
    }

    /** The first two releases had no {@code @API}. */
    @ParameterizedTest
    @ValueSource(strings = {"92a772fd", "7d043323", "9f2acc17", "05aee698", "c7bf2eaa"})
    void stableSignaturesStayStable(String release) throws IOException, ClassNotFoundException {
        var listing = Files.readAllLines(LISTINGS.resolve(release + ".txt"));

        assertThat(SignatureListing.madeInternal(listing, ApiTypes.all())).isEmpty();
    }

    @Test
    void findsAMemberThatWasMadeInternal() {
        assertThat(SignatureListing.madeInternal(releasedUnderTheNewName(), List.of(Changed.class)))
                .containsExactly(HERE + ".Changed.Client: method void madeInternal()");
    }

    private static List<String> releasedUnderTheNewName() {
        return SignatureListing.of(List.of(Released.class)).stream()
                .map(line -> line.replace(".Released", ".Changed"))
                .toList();
    }

    @Test
    void findsEachKindOfBreakAndNothingElse() throws IOException {
        var listing = SignatureListing.of(List.of(Released.class));
        assertThat(SourceCompatibility.breaks(listing)).isEmpty();

        var breaks = SourceCompatibility.breaks(releasedUnderTheNewName());

        assertThat(breaks.keySet().stream().map(signature -> signature.replace(HERE + ".Changed.", "")))
                .containsExactlyInAnyOrder(
                        "Removed",
                        "Removed: can be implemented",
                        "Client: is Runnable",
                        "Client: new (String)",
                        "Client: field int LIMIT",
                        "Client: method void removed()",
                        "Client: method void hidden()",
                        "Client: method java.util.List<String> otherResult()",
                        "Client: method void otherParameter(long)",
                        "Client: method void noVarargs(String...)",
                        "Client: method void newException()",
                        "Client: method void noException() throws java.io.IOException",
                        "Client: static void notStatic()",
                        "Base: can be extended",
                        "Base: protected new (String)",
                        "Base: protected field int limit",
                        "Base: protected method void removed()",
                        "Base: protected static void removedStatic()",
                        "Base: protected overridable void hidden()",
                        "Base: protected overridable void madeFinal()",
                        "Base: protected overridable void madePublic()",
                        "Colour: constant Colour RED",
                        "Listener: can be implemented",
                        "Marker: needs no further elements");
    }

    /** A small API. */
    public interface Released {
        /** Is removed. */
        public interface Removed {}

        /** Loses a constant. */
        public enum Colour {
            RED,
            GREEN
        }

        /** Gains an abstract method. */
        public interface Listener {
            void first();
        }

        /** Gains a required element. */
        public @interface Marker {}

        /** Gains an abstract method, and its protected members change as their names say. */
        public abstract class Base {
            protected int limit;

            protected Base(String name) {}

            protected Base(int size) {}

            protected abstract String kept(int value) throws IOException;

            protected final void removed() {}

            protected static void removedStatic() {}

            protected void hidden() {}

            protected void madeFinal() {}

            protected void madePublic() {}
        }

        /** Changes in every way that its members' names say. */
        public final class Client implements Runnable {
            public static final int LIMIT = 1;

            public Client(String name) {}

            @Override
            public void run() {}

            public void removed() {}

            public void hidden() {}

            public List<String> otherResult() {
                return List.of();
            }

            public void otherParameter(long value) {}

            public void widerParameter(String value) {}

            public void noVarargs(String... values) {}

            public void newException() {}

            public void noException() throws IOException {}

            public static void notStatic() {}

            public void madeInternal() {}
        }
    }

    /** The same API after the changes. */
    public interface Changed {
        /** Without RED. */
        public enum Colour {
            GREEN
        }

        /** With a second method. */
        public interface Listener {
            void first();

            void second();
        }

        /** With a required element. */
        public @interface Marker {
            String value();
        }

        /** Only {@code kept} and one constructor are compatible. */
        public abstract class Base {
            protected Base(int size) {}

            protected abstract String kept(int value) throws IOException;

            protected abstract void added();

            void hidden() {}

            protected final void madeFinal() {}

            public void madePublic() {}
        }

        /** Only {@code run}, {@code widerParameter} and {@code madeInternal} still compile. */
        public final class Client {
            public void run() {}

            void hidden() {}

            public List<Integer> otherResult() {
                return List.of();
            }

            public void otherParameter(int value) {}

            public void widerParameter(CharSequence value) {}

            public void noVarargs(String[] values) {}

            public void newException() throws IOException {}

            public void noException() {}

            public void notStatic() {}

            @API(status = API.Status.INTERNAL)
            public void madeInternal() {}
        }
    }
}
