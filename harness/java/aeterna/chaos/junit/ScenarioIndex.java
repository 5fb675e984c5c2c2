package aeterna.chaos.junit;

import aeterna.chaos.report.CatalogueNames;
import aeterna.chaos.wiring.Stacks;
import java.lang.reflect.Method;
import java.util.List;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.platform.commons.support.AnnotationSupport;
import org.junit.platform.commons.support.ReflectionSupport;

/** Lists the experiments of the built-in catalogue, so that a report can name those that did not run. */
public final class ScenarioIndex {
    private static final String KNOWN_ISSUES = "known-issues";
    private static final String DUPLICATES = "duplicates";

    private ScenarioIndex() {}

    /** The names, in alphabetical order. */
    public static CatalogueNames builtIn() {
        var all = new TreeSet<String>();
        var regular = new TreeSet<String>();
        var knownIssues = new TreeSet<String>();
        for (var type : ReflectionSupport.findAllClassesInPackage(
                Stacks.BUILT_IN_SCENARIOS,
                found -> AnnotationSupport.isAnnotated(found, ChaosScenario.class),
                name -> true)) {
            for (var method : type.getDeclaredMethods()) {
                if (AnnotationSupport.isAnnotated(method, Test.class)
                        || AnnotationSupport.isAnnotated(method, EachOf.class)) {
                    var names = PlannedScenarios.names(type, method);
                    all.addAll(names);
                    if (tagged(method, KNOWN_ISSUES)) {
                        knownIssues.addAll(names);
                    } else if (type.getSimpleName().endsWith("Scenario") && !tagged(method, DUPLICATES)) {
                        regular.addAll(names);
                    }
                }
            }
        }
        return new CatalogueNames(List.copyOf(all), List.copyOf(regular), List.copyOf(knownIssues));
    }

    private static boolean tagged(Method method, String group) {
        return Stream.of(method, method.getDeclaringClass())
                .flatMap(element -> AnnotationSupport.findRepeatableAnnotations(element, Tag.class).stream())
                .anyMatch(tag -> tag.value().equals(group));
    }
}
