package aeterna.chaos.fault;

import com.tngtech.archunit.ArchConfiguration;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.Location;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;

/** Imports only the main classes whose constant pool names a type below {@code fault}. No other class can be or use a fault. */
final class FaultClasses {
    private FaultClasses() {}

    static JavaClasses andTheirUsers() {
        return ArchConfiguration.withThreadLocalScope(configuration -> {
            configuration.setResolveMissingDependenciesFromClassPath(false);
            return new ClassFileImporter()
                    .withImportOption(
                            location -> !location.contains("/test-classes/") && !location.contains("-tests.jar"))
                    .withImportOption(FaultClasses::namesAFault)
                    .importPackages("aeterna.chaos");
        });
    }

    private static boolean namesAFault(Location location) {
        try (var bytes = location.asURI().toURL().openStream()) {
            return new String(bytes.readAllBytes(), StandardCharsets.ISO_8859_1).contains("aeterna/chaos/fault/");
        } catch (IOException unreadable) {
            throw new UncheckedIOException(unreadable);
        }
    }
}
