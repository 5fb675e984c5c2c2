package aeterna.chaos.simulation.truth;

import java.lang.reflect.RecordComponent;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;

/** Prints a world as Java source code. */
final class JavaSource {
    private JavaSource() {}

    static String of(Object value) {
        if (value instanceof List<?> list) {
            return list.stream().map(item -> "\n        " + of(item)).collect(Collectors.joining(",", "List.of(", ")"));
        }
        if (value instanceof Record) {
            return Arrays.stream(value.getClass().getRecordComponents())
                    .map(component -> of(read(component, value)))
                    .collect(Collectors.joining(", ", "new " + name(value.getClass()) + "(", ")"));
        }
        if (value instanceof Enum<?> constant) {
            return name(constant.getDeclaringClass()) + "." + constant.name();
        }
        if (value instanceof Double number) {
            return number == World.FOREVER ? "World.FOREVER" : number.toString().replaceFirst("\\.0$", "");
        }
        return value instanceof Long ? value + "L" : value.toString();
    }

    private static String name(Class<?> type) {
        return type.getCanonicalName().substring(type.getPackageName().length() + 1);
    }

    private static Object read(RecordComponent component, Object value) {
        try {
            return component.getAccessor().invoke(value);
        } catch (ReflectiveOperationException inaccessible) {
            throw new IllegalStateException("cannot read " + component, inaccessible);
        }
    }
}
