package aeterna.chaos.image;

import aeterna.chaos.process.Invocation;
import aeterna.chaos.process.Programs;
import java.time.Duration;
import java.util.Optional;
import java.util.stream.Stream;

/** The host's APT mirror and proxy, which debootstrap does not read by itself. */
record AptSettings(Programs programs) {
    private static final Duration TIMEOUT = Duration.ofSeconds(15);

    /** A URL with credentials is skipped, because it would appear in the build log. */
    Optional<String> mirror() {
        return lines(
                        "apt-get",
                        "indextargets",
                        "--format",
                        "$(REPO_URI)",
                        "Created-By: Packages",
                        "Origin: Debian",
                        "Label: Debian")
                .filter(address -> address.matches("https?://[^@]+"))
                .findFirst();
    }

    Optional<String> proxy() {
        return lines("apt-config", "dump", "--format", "%v%n", "Acquire::http::Proxy")
                .filter(proxy -> !proxy.isBlank() && !proxy.equals("DIRECT"))
                .findFirst();
    }

    private Stream<String> lines(String... command) {
        if (programs.find(command[0]).isEmpty()) {
            return Stream.empty();
        }
        var answer = programs.capture(Invocation.of(command).atMost(TIMEOUT));
        return answer.ok() ? answer.out().lines() : Stream.empty();
    }
}
