package aeterna.chaos.extension;

import aeterna.chaos.model.Problem;
import java.security.CodeSource;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.ServiceConfigurationError;
import java.util.ServiceLoader;

/** The descriptors of one kind: the built-in ones in their order, then those on the class path by name. */
public final class Registry<D extends Descriptor> {
    private final Map<String, D> byName = new LinkedHashMap<>();

    /** @throws Problem if a name is invalid, reserved or used twice */
    public Registry(List<? extends D> descriptors, Collection<String> reserved) {
        for (D descriptor : descriptors) {
            var name = descriptor.name();
            if (name == null || !name.matches("[a-z][A-Za-z0-9-]{0,39}")) {
                throw new Problem(
                        origin(descriptor) + " has the invalid name '" + name + "'",
                        "Use up to 40 letters, digits and hyphens, starting with a lowercase letter.");
            }
            if (reserved.contains(name)) {
                throw new Problem(origin(descriptor) + " has the reserved name '" + name + "'", "Rename it.");
            }
            var other = byName.putIfAbsent(name, descriptor);
            if (other != null) {
                throw new Problem(
                        "both " + origin(other) + " and " + origin(descriptor) + " are named '" + name + "'",
                        "Rename the extension, or remove its jar.");
            }
        }
    }

    /**
     * Adds the providers that the thread's context class loader finds.
     *
     * @param reserved names that have another meaning where a stack file names a descriptor
     * @throws Problem if a provider cannot be loaded
     */
    public static <D extends Descriptor> Registry<D> load(
            Class<? super D> service, List<? extends D> builtIn, Collection<String> reserved) {
        var found = new ArrayList<D>();
        try {
            for (var provider : ServiceLoader.load(service)) {
                @SuppressWarnings("unchecked") // The class literal of a generic interface is raw.
                var descriptor = (D) provider;
                found.add(descriptor);
            }
            // Sorted, so that the order of the class path does not change the order of experiments.
            found.sort(Comparator.comparing(descriptor -> String.valueOf(descriptor.name())));
            found.addAll(0, builtIn);
            return new Registry<>(found, reserved);
        } catch (ServiceConfigurationError | LinkageError broken) {
            throw new Problem(
                    "cannot load an extension: " + broken.getMessage()
                            + (broken.getCause() == null ? "" : " (" + broken.getCause() + ")"),
                    "Each class in META-INF/services/" + service.getName()
                            + " needs a public constructor without parameters, and its libraries on the class path.",
                    broken);
        }
    }

    /** The descriptor's class and jar, for messages. */
    public static String origin(Descriptor descriptor) {
        var type = descriptor.getClass();
        return type.getName()
                + Optional.ofNullable(type.getProtectionDomain().getCodeSource())
                        .map(CodeSource::getLocation)
                        .map(location -> " (" + location.getPath() + ")")
                        .orElse("");
    }

    public List<D> all() {
        return List.copyOf(byName.values());
    }

    public List<String> names() {
        return List.copyOf(byName.keySet());
    }

    public Optional<D> find(String name) {
        return Optional.ofNullable(byName.get(name));
    }
}
