package aeterna.chaos.compatibility;

import java.io.IOException;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Executable;
import java.lang.reflect.Member;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.Type;
import java.lang.reflect.TypeVariable;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apiguardian.api.API;

/**
 * Writes the signature listing of a release: one line for each type, followed by indented lines for its supertypes and its public and
 * protected members. A member is left out if it is marked internal, or if its signature names a type outside the listing.
 */
final class SignatureListing {
    private final Set<Class<?>> listed = new TreeSet<>(Comparator.comparing(Class::getName));
    private final Predicate<AnnotatedElement> included;

    private SignatureListing(Collection<Class<?>> types, Predicate<AnnotatedElement> included) {
        this.included = included;
        types.forEach(this::addWithNested);
    }

    /** Prints the listing of all modules in the working directory. */
    public static void main(String[] arguments) throws IOException, ClassNotFoundException {
        of(ApiTypes.all()).forEach(System.out::println);
    }

    /** The listing of these types and their public nested types. */
    static List<String> of(Collection<Class<?>> types) {
        return new SignatureListing(types, element -> !isMarkedInternal(element)).lines();
    }

    /** The signatures of a release that these types mark as internal, as {@code TYPE} or {@code TYPE: MEMBER}. They still compile. */
    static Set<String> madeInternal(List<String> release, Collection<Class<?>> types) {
        var internal = qualified(new SignatureListing(types, element -> true).lines());
        internal.removeAll(qualified(of(types)));
        internal.retainAll(qualified(release));
        return internal;
    }

    private static Set<String> qualified(List<String> listing) {
        var signatures = new TreeSet<String>();
        var type = "";
        for (var line : listing) {
            if (line.startsWith(" ")) {
                signatures.add(type + ": " + line.strip());
            } else {
                type = line.substring(line.indexOf(' ') + 1);
                signatures.add(type);
            }
        }
        return signatures;
    }

    private void addWithNested(Class<?> type) {
        listed.add(type);
        Arrays.stream(type.getDeclaredClasses())
                .filter(nested -> Modifier.isPublic(nested.getModifiers()) && included.test(nested))
                .forEach(this::addWithNested);
    }

    private List<String> lines() {
        var lines = new ArrayList<String>();
        for (var type : listed) {
            lines.add(kind(type) + " " + type.getCanonicalName() + variables(type.getTypeParameters()));
            members(type).forEach(member -> lines.add("  " + member));
        }
        return lines;
    }

    private String kind(Class<?> type) {
        if (type.isAnnotation()) {
            return "annotation";
        }
        var needsInternals = abstractMethods(type).anyMatch(method -> !isListed(type, method));
        if (type.isInterface()) {
            return type.isSealed() || needsInternals ? "closed-interface" : "interface";
        }
        if (type.isEnum()) {
            return "enum";
        }
        var hasConstructor =
                Arrays.stream(type.getDeclaredConstructors()).anyMatch(constructor -> isListed(type, constructor));
        return isExtensible(type) && hasConstructor && !needsInternals ? "open-class" : "class";
    }

    private Set<String> members(Class<?> type) {
        var members = new TreeSet<String>();
        for (var ancestor : lineage(type)) {
            if (ancestor != type && (listed.contains(ancestor) || isFromJdk(ancestor))) {
                continue;
            }
            Stream.concat(
                            Stream.ofNullable(ancestor.getGenericSuperclass()),
                            Stream.of(ancestor.getGenericInterfaces()))
                    .filter(parent -> isWorthListing(SignatureTypes.raw(parent)))
                    .forEach(parent -> members.add("is " + name(parent)));
            Arrays.stream(ancestor.getDeclaredFields())
                    .filter(field -> isAccessible(type, field)
                            && included.test(field)
                            && allListed(SignatureTypes.in(field.getGenericType())))
                    .forEach(field -> members.add(access(field) + (field.isEnumConstant() ? "constant " : "field ")
                            + name(field.getGenericType()) + " " + field.getName()));
            Arrays.stream(ancestor.getDeclaredMethods())
                    .filter(method -> isListed(type, method) && !method.isSynthetic() && !isOfEveryObject(method))
                    // Static methods of an interface are not inherited.
                    .filter(method ->
                            ancestor == type || !ancestor.isInterface() || !Modifier.isStatic(method.getModifiers()))
                    .forEach(method -> members.add(signature(method)));
        }
        // Only a subclass can call the constructor of an abstract class.
        var isAbstract = Modifier.isAbstract(type.getModifiers());
        Arrays.stream(type.getDeclaredConstructors())
                .filter(constructor -> isListed(type, constructor))
                .forEach(constructor -> members.add(
                        (isAbstract ? "protected " : access(constructor)) + "new " + parameters(constructor)));
        // A program that implements the type also implements what it inherits.
        abstractMethods(type)
                .filter(method -> isListed(type, method))
                .forEach(method -> members.add(signature(method)));
        return members;
    }

    private static Stream<Method> abstractMethods(Class<?> type) {
        var protectedMethods =
                Arrays.stream(type.getDeclaredMethods()).filter(method -> Modifier.isProtected(method.getModifiers()));
        return Stream.concat(Arrays.stream(type.getMethods()), protectedMethods)
                .filter(method -> Modifier.isAbstract(method.getModifiers()) && !isOfEveryObject(method));
    }

    private boolean isListed(Class<?> type, Executable member) {
        return isAccessible(type, member) && included.test(member) && allListed(SignatureTypes.in(member));
    }

    private static boolean isAccessible(Class<?> type, Member member) {
        return Modifier.isPublic(member.getModifiers())
                || (Modifier.isProtected(member.getModifiers()) && isExtensible(type));
    }

    private static boolean isExtensible(Class<?> type) {
        return !Modifier.isFinal(type.getModifiers())
                && !type.isSealed()
                && SignatureTypes.superConstructor(type).isPresent();
    }

    static boolean isMarkedInternal(AnnotatedElement element) {
        var api = element.getAnnotation(API.class);
        return api != null && api.status() == API.Status.INTERNAL;
    }

    private static String access(Member member) {
        return Modifier.isProtected(member.getModifiers()) ? "protected " : "";
    }

    private static Set<Class<?>> lineage(Class<?> type) {
        var lineage = new LinkedHashSet<Class<?>>(List.of(type));
        Stream.concat(Stream.ofNullable(type.getSuperclass()), Stream.of(type.getInterfaces()))
                .forEach(parent -> lineage.addAll(lineage(parent)));
        return lineage;
    }

    private boolean isWorthListing(Class<?> parent) {
        return listed.contains(parent)
                || (isFromJdk(parent)
                        && !Set.of(Object.class, Record.class, Enum.class).contains(parent));
    }

    private boolean allListed(Stream<Class<?>> types) {
        return types.allMatch(type -> type.isPrimitive() || isFromJdk(type) || listed.contains(type));
    }

    private static boolean isFromJdk(Class<?> type) {
        return type.getName().startsWith("java.");
    }

    private static boolean isOfEveryObject(Method method) {
        return Stream.of(Object.class.getMethods(), java.lang.annotation.Annotation.class.getMethods())
                .flatMap(Arrays::stream)
                .anyMatch(common -> common.getName().equals(method.getName())
                        && Arrays.equals(common.getParameterTypes(), method.getParameterTypes()));
    }

    private static String signature(Method method) {
        var modifiers = method.getModifiers();
        var required = Modifier.isAbstract(modifiers) && method.getDefaultValue() == null;
        var overridable = Modifier.isProtected(modifiers) && !Modifier.isFinal(modifiers);
        var kind = Modifier.isStatic(modifiers)
                ? "static"
                : required ? "abstract" : overridable ? "overridable" : "method";
        var variables = variables(method.getTypeParameters());
        return access(method) + kind + " " + (variables.isEmpty() ? "" : variables + " ")
                + name(method.getGenericReturnType()) + " " + method.getName() + parameters(method);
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
