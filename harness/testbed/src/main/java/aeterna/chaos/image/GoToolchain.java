package aeterna.chaos.image;

import aeterna.chaos.model.Problem;
import aeterna.chaos.model.Progress;
import aeterna.chaos.process.Invocation;
import aeterna.chaos.process.Output;
import aeterna.chaos.process.Programs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds a Go that is new enough, and fetches one as a Go module where the distribution's own is too old. */
public final class GoToolchain {
    /** The oldest Go that can be used: the highest {@code go} line of the modules. */
    public static final String OLDEST = "1.27";

    private static final String FETCHED = "go1.27.5";
    private static final Duration TIMEOUT = Duration.ofSeconds(20);
    private static final Duration FETCHING = Duration.ofSeconds(30);
    private static final Pattern VERSION = Pattern.compile("(\\d+)\\.(\\d+)");

    private final Programs programs;
    private final Map<String, String> environment;

    /**
     * @param environment this process's variables, which say where Go keeps modules
     */
    public GoToolchain(Programs programs, Map<String, String> environment) {
        this.programs = programs;
        this.environment = environment;
    }

    /**
     * A Go that can be used.
     *
     * @param command the program
     * @param version such as {@code go1.27.5}
     * @param fetched whether it came as a Go module
     */
    public record Go(String command, String version, boolean fetched) {
        /** This Go with arguments, compiling for a platform without its C library. */
        Invocation with(Platform target, List<String> arguments) {
            Invocation invocation = Invocation.of(command)
                    .and(arguments)
                    .with("CGO_ENABLED", "0")
                    .with("GOOS", target.os())
                    .with("GOARCH", target.architecture());
            // A fetched toolchain must not fetch another one.
            return fetched ? invocation.with("GOTOOLCHAIN", "local") : invocation;
        }
    }

    /** The Go to use; empty when there is none that is new enough. */
    public Optional<Go> find() {
        for (String command :
                List.of("go", "/usr/local/go/bin/go", fetchedCommand().toString())) {
            var found = inspect(command).filter(GoToolchain::newEnough);
            if (found.isPresent()) {
                return Optional.of(new Go(
                        command, found.get(), command.equals(fetchedCommand().toString())));
            }
        }
        return Optional.empty();
    }

    /** The Go to use; throws a {@link Problem} when there is none that is new enough. */
    Go require() {
        return find().orElseThrow(() -> new Problem(
                inspect("go")
                        .map(old -> "the installed Go, " + old + ", is too old: " + OLDEST + " is needed")
                        .orElse("Go is not installed: " + OLDEST + " or newer is needed"),
                "Install a current Go. On Debian, you can run ./chaos doctor --install as root."));
    }

    /** The version of the Go on the PATH, however old. */
    public Optional<String> installed() {
        return inspect("go");
    }

    /** Whether there is a Go that is new enough, or an older one that can fetch it. */
    boolean obtainable() {
        return installed().isPresent() || find().isPresent();
    }

    /** Fetches a current toolchain if the only Go is too old. It goes into the user's module cache, which needs no root. */
    void fetchIfTooOld(Progress progress) {
        if (find().isEmpty() && installed().isPresent()) {
            fetch(progress);
        }
    }

    /** Fetches a current toolchain as a Go module, with the old Go that is on the PATH. */
    public void fetch(Progress progress) {
        String module = "golang.org/toolchain@v0.0.1-" + FETCHED + "." + Platform.ofHost();
        var step = progress.begin("fetching the Go toolchain " + FETCHED + " as a Go module", FETCHING);
        Output answer = programs.capture(Invocation.of("go", "mod", "download", module)
                .with("GOTOOLCHAIN", "local")
                .with("GOFLAGS", "-mod=mod")
                .in(Path.of("/"))
                .atMost(Duration.ofMinutes(10)));
        if (!answer.ok()) {
            step.failed(answer.err());
            throw new Problem(
                    "go mod download " + module + " failed: " + answer.err(),
                    "Check the network or the variable GOPROXY, or install a current Go manually.");
        }
        // Modules are unpacked without executable bits.
        Path root = fetchedCommand().getParent().getParent();
        try (var tools = Files.walk(root.resolve("pkg/tool"));
                var commands = Files.walk(root.resolve("bin"))) {
            for (Path file :
                    Stream.concat(tools, commands).filter(Files::isRegularFile).toList()) {
                if (!file.toFile().setExecutable(true, false)) {
                    throw new IOException(file + " cannot be made executable");
                }
            }
        } catch (IOException failed) {
            step.failed(failed.getMessage());
            throw new Problem(
                    "the fetched Go toolchain in " + root + " is not usable: " + failed.getMessage(),
                    "Remove that directory and run the command again.",
                    failed);
        }
        step.close();
    }

    private Path fetchedCommand() {
        String gopath = environment.getOrDefault(
                "GOPATH", environment.getOrDefault("HOME", System.getProperty("user.home")) + "/go");
        String modules = environment.getOrDefault("GOMODCACHE", gopath.split(":", -1)[0] + "/pkg/mod");
        return Path.of(modules, "golang.org", "toolchain@v0.0.1-" + FETCHED + "." + Platform.ofHost(), "bin", "go");
    }

    private Optional<String> inspect(String command) {
        if (programs.find(command).isEmpty()) {
            return Optional.empty();
        }
        // Outside of every module, so that no go.mod makes it switch to another toolchain.
        Output answer = programs.capture(
                Invocation.of(command, "env", "GOVERSION").in(Path.of("/")).atMost(TIMEOUT));
        return answer.ok() && answer.out().startsWith("go") ? Optional.of(answer.out()) : Optional.empty();
    }

    private static boolean newEnough(String version) {
        return Arrays.compare(numbers(version), numbers(OLDEST)) >= 0;
    }

    private static int[] numbers(String version) {
        Matcher matcher = VERSION.matcher(version);
        return matcher.find()
                ? new int[] {Integer.parseInt(matcher.group(1)), Integer.parseInt(matcher.group(2))}
                : new int[0];
    }
}
