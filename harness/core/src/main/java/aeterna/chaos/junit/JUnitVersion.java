package aeterna.chaos.junit;

import aeterna.chaos.model.Problem;
import aeterna.chaos.wiring.RunRequest;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.platform.commons.support.ReflectionSupport;
import org.junit.platform.launcher.LauncherSession;

/** Adapts to the JUnit version of another project. Spring Boot 3.5 selects JUnit 5.12, which has no store for a launcher session. */
final class JUnitVersion {
    static final boolean HAS_SESSION_STORE =
            ReflectionSupport.findMethod(LauncherSession.class, "getStore").isPresent();

    private JUnitVersion() {}

    /** JUnit 5.12 closes only its own interface when a store ends. */
    @SuppressWarnings("deprecation")
    interface StoredResource extends AutoCloseable, ExtensionContext.Store.CloseableResource {
        @Override
        void close();
    }

    /** Refuses the runs that need the test plan, or that start scenarios themselves. */
    static RunRequest supported(RunRequest request) {
        if (!HAS_SESSION_STORE
                && (request.trials().gate().isPresent()
                        || request.trials().tryFix()
                        || request.shard().isPresent())) {
            throw new Problem(
                    "the gate, shards and chaos.tryFix need JUnit 5.13 or later, and this project has "
                            + ExtensionContext.class.getPackage().getImplementationVersion(),
                    "With Spring Boot, set the property junit-jupiter.version to 5.14.5.");
        }
        return request;
    }
}
