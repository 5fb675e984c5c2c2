package aeterna.chaos.junit;

import aeterna.chaos.format.Nearest;
import aeterna.chaos.model.Problem;
import aeterna.chaos.report.CatalogueNames;
import aeterna.chaos.session.Stacks;
import aeterna.chaos.time.DurationText;
import java.lang.reflect.Method;
import java.time.Duration;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.platform.commons.support.AnnotationSupport;
import org.junit.platform.commons.support.ReflectionSupport;
import org.junit.platform.engine.DiscoverySelector;
import org.junit.platform.engine.discovery.DiscoverySelectors;

/** The scenarios of a stack, found by their annotation. */
public record Catalogue(List<Class<?>> classes) {

    private static final String KNOWN_ISSUES = "known-issues";

    /** The groups that run only when they or their experiments are named. The Maven profile {@code chaos} excludes the same ones. */
    public static final List<String> ON_REQUEST = List.of(KNOWN_ISSUES, "duplicates");

    /** The scenarios of the built-in stack, if there is one. */
    public static Catalogue onClassPath() {
        return Stacks.builtIn().map(stack -> in(stack.scenarioPackage())).orElseGet(() -> new Catalogue(List.of()));
    }

    /** Every scenario class of a package, ordered by the first requirement that it tests. */
    public static Catalogue in(String scenarioPackage) {
        return new Catalogue(ReflectionSupport.findAllClassesInPackage(
                        scenarioPackage, type -> AnnotationSupport.isAnnotated(type, ChaosScenario.class), name -> true)
                .stream()
                .sorted(Comparator.<Class<?>>comparingInt(type -> place(sources(type)))
                        .thenComparing(Class::getSimpleName))
                .toList());
    }

    private static int place(List<String> sources) {
        if (sources.isEmpty()) {
            return Integer.MAX_VALUE;
        }
        var parts = sources.get(0).split("\\.", 2);
        return 1000 * Integer.parseInt(parts[0]) + Integer.parseInt(parts[1]);
    }

    /** The numbers of the requirements that a scenario tests. */
    public static List<String> sources(Class<?> scenario) {
        return AnnotationSupport.findAnnotation(scenario, FromPage.class).stream()
                .flatMap(page -> Arrays.stream(page.value()))
                .toList();
    }

    /** The experiments of a scenario class, by name. */
    public static List<Method> experiments(Class<?> scenario) {
        return Arrays.stream(scenario.getDeclaredMethods())
                .filter(method -> AnnotationSupport.isAnnotated(method, Test.class)
                        || AnnotationSupport.isAnnotated(method, EachOf.class))
                .sorted(Comparator.comparing(Method::getName))
                .toList();
    }

    /**
     * One experiment, or one case of it.
     *
     * @param name which of its cases; empty when it has none
     */
    public record Case(Method method, String name) {
        public DiscoverySelector selector() {
            var whole = DiscoverySelectors.selectMethod(method.getDeclaringClass(), method);
            return name.isEmpty()
                    ? whole
                    : DiscoverySelectors.selectIteration(whole, cases(method).indexOf(name));
        }

        /** How long it usually takes. */
        public String usually() {
            return method.getDeclaringClass().getAnnotation(ChaosScenario.class).usually();
        }

        /** {@code Class.method}, with the case in brackets. */
        @Override
        public String toString() {
            return className(method) + "." + method.getName() + (name.isEmpty() ? "" : "[" + name + "]");
        }

        /** The names that select it: its class, method, case and groups. */
        private Set<String> names() {
            var names = new TreeSet<String>();
            for (var type : List.of(className(method), shortName(method))) {
                var experiment = type + "." + method.getName();
                names.addAll(List.of(type, experiment, name.isEmpty() ? experiment : experiment + "[" + name + "]"));
            }
            names.addAll(groups(method));
            return names;
        }
    }

    /** How long each of those usually takes, by name. */
    public static Map<String, Duration> durations(List<Case> cases) {
        return cases.stream().collect(Collectors.toMap(Case::toString, one -> DurationText.parse(one.usually())));
    }

    /** The cases of an experiment, in order; empty when it is carried out once. */
    public static List<String> cases(Method method) {
        return AnnotationSupport.findAnnotation(method, EachOf.class).stream()
                .flatMap(each -> Arrays.stream(each.value()))
                .toList();
    }

    /** The groups that an experiment is in, by its own tags and its class's. */
    public static List<String> groups(Method method) {
        return Stream.of(method, method.getDeclaringClass())
                .flatMap(element -> AnnotationSupport.findRepeatableAnnotations(element, Tag.class).stream())
                .map(Tag::value)
                .distinct()
                .sorted()
                .toList();
    }

    /**
     * The experiments of those names; without names, those of a full run.
     *
     * @param names {@code Class}, {@code Class.method}, {@code Class.method[case]}, each with or without {@code Scenario}, or a group
     */
    public List<Case> chosen(List<String> names) {
        var all = all();
        if (names.isEmpty()) {
            // A class with another suffix needs another testbed.
            return all.stream()
                    .filter(one -> className(one.method()).endsWith("Scenario"))
                    .filter(one -> Collections.disjoint(groups(one.method()), ON_REQUEST))
                    .toList();
        }
        return names.stream()
                .flatMap(name -> named(name, all).stream())
                .distinct()
                .toList();
    }

    /**
     * The named experiments that are in a group.
     *
     * @param group null for any group
     * @throws Problem if there are none
     */
    public List<Case> chosen(List<String> names, String group) {
        var requested = names.isEmpty() && group != null && ON_REQUEST.contains(group);
        var chosen = chosen(requested ? List.of(group) : names).stream()
                .filter(one -> group == null || groups(one.method()).contains(group))
                .toList();
        if (chosen.isEmpty()) {
            throw new Problem(
                    "no selected scenario is in the group '" + group + "'",
                    "./chaos list shows the scenarios and their groups.");
        }
        return chosen;
    }

    /** The experiments' names, so that a report can list those that did not run. */
    public CatalogueNames names() {
        return new CatalogueNames(
                sorted(all().stream()),
                sorted(chosen(List.of()).stream()),
                sorted(all().stream().filter(one -> groups(one.method()).contains(KNOWN_ISSUES))));
    }

    private static List<String> sorted(Stream<Case> cases) {
        return cases.map(Case::toString).sorted().toList();
    }

    private List<Case> all() {
        return classes.stream()
                .flatMap(type -> experiments(type).stream())
                .flatMap(Catalogue::split)
                .toList();
    }

    private static Stream<Case> split(Method method) {
        var cases = cases(method);
        return cases.isEmpty()
                ? Stream.of(new Case(method, ""))
                : cases.stream().map(name -> new Case(method, name));
    }

    private static List<Case> named(String name, List<Case> all) {
        var found = all.stream().filter(one -> one.names().contains(name)).toList();
        if (found.isEmpty()) {
            var known = new TreeSet<String>();
            all.forEach(one -> known.addAll(List.of(className(one.method()), shortName(one.method()), one.toString())));
            all.forEach(one -> known.addAll(groups(one.method())));
            throw new Problem("unknown scenario '" + name + "'", Nearest.remedy(name, known));
        }
        return found;
    }

    public static String className(Method method) {
        return method.getDeclaringClass().getSimpleName();
    }

    public static String shortName(Method method) {
        return className(method).replaceFirst("Scenario$", "");
    }
}
