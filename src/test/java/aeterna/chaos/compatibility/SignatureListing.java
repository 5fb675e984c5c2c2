package aeterna.chaos.compatibility;

import java.io.IOException;
import java.lang.reflect.Executable;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.Type;
import java.lang.reflect.TypeVariable;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Writes the signature listing of a release: one line for each type, followed by indented lines for its supertypes and public members.
 * A member whose signature names a type outside the listing is internal and is left out.
 */
final class SignatureListing {
    private SignatureListing() {}

    /**
     * Prints a listing. The class path must have the release's libraries, and must not have today's classes.
     *
     * @param arguments the directory with the release's classes, and a file with the names of the top-level types to list
     */
    public static void main(String[] arguments) throws IOException, ClassNotFoundException {
        try (var release =
                new URLClassLoader(new URL[] {Path.of(arguments[0]).toUri().toURL()})) {
            var types = new ArrayList<Class<?>>();
            for (var name : Files.readAllLines(Path.of(arguments[1]))) {
                types.add(Class.forName(name, false, release));
            }
            of(types).forEach(System.out::println);
        }
    }

    /** The listing of these types and their public nested types. */
    static List<String> of(Collection<Class<?>> types) {
        var listed = new TreeSet<Class<?>>(Comparator.comparing(Class::getName));
        types.stream().flatMap(SignatureListing::withNested).forEach(listed::add);
        var lines = new ArrayList<String>();
        for (var type : listed) {
            lines.add(kind(type, listed) + " " + type.getCanonicalName() + variables(type.getTypeParameters()));
            members(type, listed).forEach(member -> lines.add("  " + member));
        }
        return lines;
    }

    private static Stream<Class<?>> withNested(Class<?> type) {
        return Stream.concat(
                Stream.of(type),
                Arrays.stream(type.getDeclaredClasses())
                        .filter(SignatureListing::isPublic)
                        .flatMap(SignatureListing::withNested));
    }

    private static String kind(Class<?> type, Set<Class<?>> listed) {
        if (type.isAnnotation()) {
            return "annotation";
        }
        if (type.isInterface()) {
            var needsInternals = Arrays.stream(type.getMethods())
                    .anyMatch(method -> Modifier.isAbstract(method.getModifiers())
                            && !allListed(SignatureTypes.in(method), listed));
            return type.isSealed() || needsInternals ? "closed-interface" : "interface";
        }
        return type.isEnum() ? "enum" : "class";
    }

    private static Set<String> members(Class<?> type, Set<Class<?>> listed) {
        var members = new TreeSet<String>();
        for (var ancestor : lineage(type)) {
            if (ancestor != type && (listed.contains(ancestor) || isFromJdk(ancestor))) {
                continue;
            }
            Stream.concat(
                            Stream.ofNullable(ancestor.getGenericSuperclass()),
                            Stream.of(ancestor.getGenericInterfaces()))
                    .filter(parent -> isWorthListing(SignatureTypes.raw(parent), listed))
                    .forEach(parent -> members.add("is " + name(parent)));
            Arrays.stream(ancestor.getDeclaredFields())
                    .filter(field -> Modifier.isPublic(field.getModifiers())
                            && allListed(SignatureTypes.in(field.getGenericType()), listed))
                    .forEach(field -> members.add((field.isEnumConstant() ? "constant " : "field ")
                            + name(field.getGenericType()) + " " + field.getName()));
            Arrays.stream(ancestor.getDeclaredMethods())
                    .filter(method -> Modifier.isPublic(method.getModifiers())
                            && !method.isSynthetic()
                            && !isOfEveryObject(method))
                    .filter(method -> allListed(SignatureTypes.in(method), listed))
                    // Static methods of an interface are not inherited.
                    .filter(method ->
                            ancestor == type || !ancestor.isInterface() || !Modifier.isStatic(method.getModifiers()))
                    .forEach(method -> members.add(signature(type, method)));
        }
        if (!Modifier.isAbstract(type.getModifiers())) {
            Arrays.stream(type.getConstructors())
                    .filter(constructor -> allListed(SignatureTypes.in(constructor), listed))
                    .forEach(constructor -> members.add("new " + parameters(constructor)));
        }
        if (type.isInterface()) {
            // A program that implements the interface also implements what it inherits.
            Arrays.stream(type.getMethods())
                    .filter(method -> Modifier.isAbstract(method.getModifiers()) && !isOfEveryObject(method))
                    .filter(method -> allListed(SignatureTypes.in(method), listed))
                    .forEach(method -> members.add(signature(type, method)));
        }
        return members;
    }

    private static Set<Class<?>> lineage(Class<?> type) {
        var lineage = new LinkedHashSet<Class<?>>(List.of(type));
        Stream.concat(Stream.ofNullable(type.getSuperclass()), Stream.of(type.getInterfaces()))
                .forEach(parent -> lineage.addAll(lineage(parent)));
        return lineage;
    }

    private static boolean isWorthListing(Class<?> parent, Set<Class<?>> listed) {
        return listed.contains(parent)
                || (isFromJdk(parent)
                        && !Set.of(Object.class, Record.class, Enum.class).contains(parent));
    }

    private static boolean allListed(Stream<Class<?>> types, Set<Class<?>> listed) {
        return types.allMatch(type -> type.isPrimitive() || isFromJdk(type) || listed.contains(type));
    }

    private static boolean isFromJdk(Class<?> type) {
        return type.getName().startsWith("java.");
    }

    private static boolean isPublic(Class<?> type) {
        return Modifier.isPublic(type.getModifiers());
    }

    private static boolean isOfEveryObject(Method method) {
        return Stream.of(Object.class.getMethods(), java.lang.annotation.Annotation.class.getMethods())
                .flatMap(Arrays::stream)
                .anyMatch(common -> common.getName().equals(method.getName())
                        && Arrays.equals(common.getParameterTypes(), method.getParameterTypes()));
    }

    private static String signature(Class<?> type, Method method) {
        var modifiers = method.getModifiers();
        var required = type.isInterface() && Modifier.isAbstract(modifiers) && method.getDefaultValue() == null;
        var kind = Modifier.isStatic(modifiers) ? "static" : required ? "abstract" : "method";
        var variables = variables(method.getTypeParameters());
        return kind + " " + (variables.isEmpty() ? "" : variables + " ") + name(method.getGenericReturnType()) + " "
                + method.getName() + parameters(method);
    }

    private static String parameters(Executable executable) {
        var parameters = names(executable.getGenericParameterTypes(), "; ");
        var thrown = names(executable.getGenericExceptionTypes(), "; ");
        return "(" + (executable.isVarArgs() ? parameters.replaceAll("\\[]$", "...") : parameters) + ")"
                + (thrown.isEmpty() ? "" : " throws " + thrown);
    }

    private static String variables(TypeVariable<?>[] variables) {
        return variables.length == 0
                ? ""
                : Arrays.stream(variables)
                        .map(variable -> variable.getName()
                                + (" extends " + names(variable.getBounds(), " & ")).replace(" extends Object", ""))
                        .collect(Collectors.joining(",", "<", ">"));
    }

    private static String names(Type[] types, String separator) {
        return Arrays.stream(types).map(SignatureListing::name).collect(Collectors.joining(separator));
    }

    private static String name(Type type) {
        return type.getTypeName().replace('$', '.').replaceAll("java\\.lang\\.(?=[A-Z])", "");
    }
}
