package aeterna.chaos.image;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class BuildCacheTest {
    @TempDir
    private Path home;

    @Test
    void isWhereTheSystemKeepsCaches() throws IOException {
        var user = Map.of("HOME", home.toString());
        assertThat(BuildCache.of(user, "Linux").folder()).isEqualTo(home.resolve(".cache/aeterna-chaos"));
        assertThat(BuildCache.of(user, "Mac OS X").folder()).isEqualTo(home.resolve("Library/Caches/aeterna-chaos"));
        assertThat(BuildCache.of(Map.of("HOME", "/u", "XDG_CACHE_HOME", "/c"), "Mac OS X")
                        .folder())
                .isEqualTo(Path.of("/c/aeterna-chaos"));
        assertThat(BuildCache.of(Map.of("HOME", "/u", "XDG_CACHE_HOME", "c"), "Linux")
                        .folder())
                .isEqualTo(Path.of("/u/.cache/aeterna-chaos"));
        assertThat(BuildCache.of(Map.of("HOME", "?"), "Linux").folder()).isAbsolute();

        Files.createDirectories(home.resolve(".cache/aeterna-chaos"));
        assertThat(BuildCache.of(user, "Mac OS X").folder()).isEqualTo(home.resolve(".cache/aeterna-chaos"));
    }
}
