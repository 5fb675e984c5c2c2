package aeterna.chaos.compatibility;

import static aeterna.chaos.compatibility.ApiTypes.isMarkedInternal;
import static org.assertj.core.api.Assertions.assertThat;

import aeterna.chaos.run.Experiment;
import aeterna.chaos.run.Result;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.domain.JavaMember;
import com.tngtech.archunit.core.domain.JavaPackage;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import java.io.IOException;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Constructor;
import java.lang.reflect.Executable;
import java.lang.reflect.Modifier;
import java.lang.reflect.RecordComponent;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apiguardian.api.API;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The types with {@code @API} are enough to write a scenario, and they do not expose internal types. See docs/reference/api.md. */
class PublicApiTest {
    @Test
    void theScenariosUseOnlyThePublicApi() {
        var scenarios = new ClassFileImporter()
                .withImportOption(location -> !location.contains("/test-classes/") && !location.contains("-tests.jar"))
                .importPackages("aeterna.chaos.scenarios");

        assertThat(scenarios).hasSizeGreaterThan(20);
        assertThat(internalsUsedBy(scenarios)).isEmpty();
    }

    @Test
    void theExamplesUseOnlyThePublicApi(@TempDir Path classes) throws IOException {
        ExampleProject.compile(ExampleProject.HOME.resolve("src"), classes);
        var examples = new ClassFileImporter().importPath(classes);

        assertThat(examples).hasSizeGreaterThan(1);
        assertThat(internalsUsedBy(examples)).isEmpty();
    }

    @Test
    void publicSignaturesExposeNoInternalType() throws Exception {
        assertThat(ApiTypes.all()).contains(Experiment.class);
        assertThat(ApiTypes.all().stream().flatMap(PublicApiTest::leaks)).isEmpty();
    }

    @Test
    void bothChecksFindAViolation() {
        assertThat(leaks(Violation.class)).singleElement().asString().contains("exposed", "History");
        assertThat(internalsUsedBy(new ClassFileImporter().importClasses(Violation.class)))
                .contains("aeterna.chaos.model.History", "aeterna.chaos.run.Result.history()");
    }

    /** Exposes an internal type, and calls an internal method. */
    interface Violation {
        default List<aeterna.chaos.model.History> exposed(Result result) {
            return List.of(result.history());
        }
    }

    private static Set<String> internalsUsedBy(JavaClasses classes) {
        var used = new TreeSet<String>();
        for (var user : classes) {
            user.getDirectDependenciesFromSelf().stream()
                    .map(dependency -> dependency.getTargetClass().getBaseComponentType())
                    .filter(type -> isFromHarness(type, classes) && isInternal(type.reflect()))
                    .forEach(type -> used.add(type.getName()));
            user.getAccessesFromSelf().stream()
                    .flatMap(access -> access.getTarget().resolveMember().stream())
                    .filter(member -> isFromHarness(member.getOwner(), classes) && isInternal(member))
                    .forEach(member -> used.add(member.getFullName()));
        }
        return used;
    }

    private static boolean isFromHarness(JavaClass type, JavaClasses users) {
        return type.getName().startsWith("aeterna.") && !users.contain(type.getName());
    }

    private static Stream<String> leaks(Class<?> type) {
        var methods = Stream.<Executable>concat(Stream.of(type.getDeclaredMethods()), Stream.of(type.getConstructors()))
                .filter(member -> Modifier.isPublic(member.getModifiers()) && !member.isSynthetic())
                .filter(member -> !isMarkedInternal(member) && !setsInternalComponent(member))
                .flatMap(member -> leaks(member, SignatureTypes.in(member)));
        var fields = Stream.of(type.getDeclaredFields())
                .filter(field -> Modifier.isPublic(field.getModifiers()) && !isMarkedInternal(field))
                .flatMap(field -> leaks(field, SignatureTypes.in(field.getGenericType())));
        var nested = Stream.of(type.getDeclaredClasses())
                .filter(inner -> Modifier.isPublic(inner.getModifiers()) && !isMarkedInternal(inner))
                .flatMap(PublicApiTest::leaks);
        return Stream.of(methods, fields, nested).flatMap(found -> found);
    }

    private static Stream<String> leaks(Object member, Stream<Class<?>> signature) {
        return signature
                .filter(type -> type.getName().startsWith("aeterna.") && isInternal(type))
                .map(type -> member + " exposes " + type.getSimpleName());
    }

    /** An annotation on a record component reaches its accessor, but not the canonical constructor. */
    private static boolean setsInternalComponent(Executable member) {
        var components = member.getDeclaringClass().getRecordComponents();
        return member instanceof Constructor
                && components != null
                && Arrays.equals(
                        member.getParameterTypes(),
                        Stream.of(components).map(RecordComponent::getType).toArray())
                && Stream.of(components).anyMatch(component -> isMarkedInternal(component.getAccessor()));
    }

    private static boolean isInternal(JavaMember member) {
        return isInternal(member.getOwner().reflect()) || isMarkedInternal((AnnotatedElement) member.reflect());
    }

    private static boolean isInternal(Class<?> type) {
        var enclosing = type.getEnclosingClass();
        return isMarkedInternal(type)
                || (enclosing == null ? !type.isAnnotationPresent(API.class) : isInternal(enclosing));
    }

    @Test
    void aPackageWithoutApiSaysSo() throws Exception {
        var withApi = ApiTypes.all().stream().map(Class::getPackageName).collect(Collectors.toSet());
        var packages = new ClassFileImporter()
                        .withImportOption(
                                location -> !location.contains("/test-classes/") && !location.contains("-tests.jar"))
                        .importPackages("aeterna.chaos")
                        .stream()
                        .map(JavaClass::getPackage)
                        .filter(one -> !one.getName().startsWith("aeterna.chaos.scenarios"))
                        .collect(Collectors.toSet());

        assertThat(packages)
                .filteredOn(one -> one.isAnnotatedWith(API.class) == withApi.contains(one.getName()))
                .extracting(JavaPackage::getName)
                .isEmpty();
    }
}
