package aeterna.chaos.compatibility;

import java.io.IOException;
import java.lang.reflect.AnnotatedElement;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.apiguardian.api.API;

/** Finds the top-level types of the public API. */
public final class ApiTypes {
    private ApiTypes() {}

    public static List<Class<?>> all() throws IOException, ClassNotFoundException {
        var types = new ArrayList<Class<?>>();
        try (var files = Files.walk(Path.of("harness"))) {
            for (var file : files.map(Path::toString).toList()) {
                if (file.matches(".*/java/aeterna/.*/[A-Z]\\w*\\.java") && !file.matches(".*/(src/test|target)/.*")) {
                    var name = file.replaceFirst(".*?/java/(.*)\\.java", "$1").replace('/', '.');
                    if (Files.readString(Path.of(file)).contains("@API")) {
                        types.add(Class.forName(name, false, ApiTypes.class.getClassLoader()));
                    }
                }
            }
        }
        types.removeIf(type -> !type.isAnnotationPresent(API.class) || isMarkedInternal(type));
        return types;
    }

    static boolean isMarkedInternal(AnnotatedElement element) {
        var api = element.getAnnotation(API.class);
        return api != null && api.status() == API.Status.INTERNAL;
    }
}
