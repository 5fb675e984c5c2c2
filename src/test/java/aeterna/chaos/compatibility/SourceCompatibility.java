package aeterna.chaos.compatibility;

import com.sun.source.util.JavacTask;
import java.io.IOException;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.tools.Diagnostic;
import javax.tools.DiagnosticCollector;
import javax.tools.JavaFileObject;
import javax.tools.SimpleJavaFileObject;
import javax.tools.ToolProvider;

/**
 * Checks a {@link SignatureListing} against the classes on the class path. Each line of the listing becomes a class that uses the
 * type or member as a released program could, and the Java compiler decides whether that class still compiles. A renamed type with
 * an alias, or a method that moved to a supertype, is therefore compatible.
 */
final class SourceCompatibility {
    private static final Pattern TYPE = Pattern.compile("(?<kind>[\\w-]+) (?<name>[\\w.]+)(?<variables><.*>)?");
    private static final Pattern CALL = Pattern.compile(
            "(?:protected )?(?<kind>new|static|abstract|overridable|method) (?:(?<variables><.*?>) (?=\\w))?"
                    + "(?:(?<result>.+) (?<name>\\w+))?\\((?<parameters>.*)\\)(?: throws (?<thrown>.+))?");

    private static final String PROTECTED = "protected ";

    private final List<Use> uses = new ArrayList<>();

    /** A source file that compiles if the signature is still there. */
    private static final class Use extends SimpleJavaFileObject {
        private final String signature;
        private final String source;

        Use(int number, String signature, String source) {
            super(URI.create("string:///Use" + number + ".java"), Kind.SOURCE);
            this.signature = signature;
            this.source = source.replaceAll("\\bUse\\b", "Use" + number);
        }

        @Override
        public CharSequence getCharContent(boolean ignoreEncodingErrors) {
            return source;
        }
    }

    private SourceCompatibility() {}

    /** The signatures that no longer compile, as {@code type} or {@code type: member}, each with the compiler's error. */
    static Map<String, String> breaks(List<String> listing) throws IOException {
        var check = new SourceCompatibility();
        for (var line = 0; line < listing.size(); line++) {
            if (!listing.get(line).startsWith(" ")) {
                var members = listing.stream().skip(line + 1L).takeWhile(member -> member.startsWith(" "));
                check.addType(
                        match(TYPE, listing.get(line)),
                        members.map(String::strip).toList());
            }
        }
        // Exceptions and switches are checked only after everything else compiles, so a second pass leaves out the
        // first errors.
        var breaks = check.compile(use -> true);
        if (!breaks.isEmpty()) {
            breaks.putAll(check.compile(use -> !breaks.containsKey(use.signature)));
        }
        return breaks;
    }

    private Map<String, String> compile(Predicate<Use> included) throws IOException {
        var breaks = new TreeMap<String, String>();
        var sources = uses.stream().filter(included).toList();
        if (sources.isEmpty()) {
            return breaks;
        }
        var diagnostics = new DiagnosticCollector<JavaFileObject>();
        var options = List.of(
                "-cp",
                System.getProperty("java.class.path"),
                "-proc:none",
                "-nowarn",
                "-Xmaxerrs",
                "100000",
                "--should-stop=ifError=FLOW");
        ((JavacTask) ToolProvider.getSystemJavaCompiler().getTask(null, null, diagnostics, options, null, sources))
                .analyze();
        for (var error : diagnostics.getDiagnostics()) {
            if (error.getKind() == Diagnostic.Kind.ERROR) {
                breaks.putIfAbsent(
                        ((Use) error.getSource()).signature,
                        error.getMessage(Locale.ROOT).replaceAll("\\s+", " "));
            }
        }
        return breaks;
    }

    private void addType(Matcher header, List<String> members) {
        var name = header.group("name");
        var variables = text(header, "variables");
        var parameters = variables.replaceAll(" extends [^,>]+", "");
        var type = name + parameters;
        var use = "class Use" + variables;
        // An import needs the canonical name: a nested type that is merely inherited does not do.
        add(name, "import " + name + "; " + use + " {}");
        for (var member : members) {
            add(
                    name + ": " + member,
                    member.startsWith(PROTECTED)
                            ? "abstract " + use + " extends " + type + " { "
                                    + useInSubclass(name, "Use" + parameters, member.substring(PROTECTED.length()))
                                    + " }"
                            : use + " { " + useOf(name, type, member) + " }");
        }
        var required = members.stream()
                .filter(member -> member.matches("(protected )?abstract .*"))
                .map(member -> match(CALL, member))
                .toList();
        var implementations =
                required.stream().map(SourceCompatibility::override).collect(Collectors.joining(" "));
        switch (header.group("kind")) {
            case "interface" ->
                add(name + ": can be implemented", use + " implements " + type + " { " + implementations + " }");
            case "open-class" ->
                add(
                        name + ": can be extended",
                        use + " extends " + type + " { " + anyConstructor(name) + implementations + " }");
            case "annotation" ->
                add(
                        name + ": needs no further elements",
                        use + " { @interface With { " + name + " value(); } @With(@" + name + "("
                                + required.stream()
                                        .map(element ->
                                                element.group("name") + " = " + literal(element.group("result")))
                                        .collect(Collectors.joining(", "))
                                + ")) int field; }");
            default -> {}
        }
    }

    /** The body of a subclass that calls a protected member, and overrides it if the release allowed that. */
    private static String useInSubclass(String name, String subclass, String member) {
        if (member.startsWith("new ")) {
            var call = match(CALL, member);
            return declaration(call, "Use", "").replace("void Use(", "Use(") + " { super" + arguments(call) + "; }";
        }
        var overrides = member.matches("(overridable|abstract) .*");
        return anyConstructor(name)
                + useOf(name, subclass, member)
                + (overrides ? " @Override " + override(match(CALL, PROTECTED + member)) : "");
    }

    /** A constructor for a subclass. It calls one of today's, because those of the release may take internal types. */
    private static String anyConstructor(String name) {
        try {
            var binaryName = name.replaceAll("(\\b[A-Z]\\w*)\\.", "$1\\$");
            var type = Class.forName(binaryName, false, SourceCompatibility.class.getClassLoader());
            return SignatureTypes.superConstructor(type).stream()
                    .flatMap(constructor -> Stream.of(constructor.getParameterTypes()))
                    .map(parameter -> "(" + parameter.getCanonicalName() + ") (Object) null")
                    .collect(Collectors.joining(", ", "Use() throws Throwable { super(", "); } "));
        } catch (ClassNotFoundException removed) {
            // The compiler reports the missing class.
            return "";
        }
    }

    private static String override(Matcher method) {
        return (method.group().startsWith(PROTECTED) ? PROTECTED : "public ")
                + declaration(method, method.group("name"), "") + " { throw new Error(); }";
    }

    private static String useOf(String name, String type, String member) {
        var rest = member.substring(member.indexOf(' ') + 1);
        var last = rest.substring(rest.lastIndexOf(' ') + 1);
        return switch (member.substring(0, member.indexOf(' '))) {
            case "is" -> rest + " use(" + type + " self) { return self; }";
            case "field" -> rest + "(" + type + " self) { return self." + last + "; }";
            case "constant" -> "void use(" + type + " self) { switch (self) { case " + last + ": } }";
            default -> call(name, type, match(CALL, member));
        };
    }

    private static String arguments(Matcher call) {
        var parameters = split(call, "parameters");
        return IntStream.range(0, parameters.size())
                .mapToObj(i -> parameters.get(i).endsWith("...") ? "p" + i + "[0], p" + i + "[1]" : "p" + i)
                .collect(Collectors.joining(", ", "(", ")"));
    }

    private static String call(String name, String type, Matcher call) {
        var arguments = arguments(call);
        var expression =
                switch (call.group("kind")) {
                    case "new" -> "new " + type + arguments;
                    case "static" -> name + "." + call.group("name") + arguments;
                    default -> "self." + call.group("name") + arguments;
                };
        var statement = (text(call, "result").matches("void|") ? "" : "return ") + expression + ";";
        // Catching a checked exception that is no longer thrown is an error too.
        var catches = split(call, "thrown").stream()
                .filter(thrown -> thrown.length() > 1) // A type variable cannot be caught.
                .map(thrown -> " catch (" + thrown + " e) { throw e; }")
                .collect(Collectors.joining());
        return declaration(call, "use", type + " self") + " { try { " + statement + " }" + catches + " finally {} }";
    }

    private static String declaration(Matcher call, String name, String firstParameter) {
        var types = split(call, "parameters");
        var parameters = new ArrayList<String>(firstParameter.isEmpty() ? List.of() : List.of(firstParameter));
        IntStream.range(0, types.size()).forEach(i -> parameters.add(types.get(i) + " p" + i));
        var result = text(call, "result");
        var thrown = split(call, "thrown");
        return text(call, "variables") + " " + (result.isEmpty() ? "void" : result) + " " + name + "("
                + String.join(", ", parameters) + ")"
                + (thrown.isEmpty() ? "" : " throws " + String.join(", ", thrown));
    }

    private static String literal(String type) {
        return type.endsWith("[]") ? "{}" : type.equals("String") ? "\"\"" : "0";
    }

    private void add(String signature, String source) {
        uses.add(new Use(uses.size(), signature, source));
    }

    private static List<String> split(Matcher line, String group) {
        return text(line, group).isEmpty()
                ? List.of()
                : List.of(line.group(group).split("; "));
    }

    private static String text(Matcher line, String group) {
        return line.group(group) == null ? "" : line.group(group);
    }

    private static Matcher match(Pattern pattern, String line) {
        var matcher = pattern.matcher(line);
        if (!matcher.matches()) {
            throw new IllegalArgumentException("invalid line in a signature listing: " + line);
        }
        return matcher;
    }
}
