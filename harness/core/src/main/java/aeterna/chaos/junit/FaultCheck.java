package aeterna.chaos.junit;

import aeterna.chaos.session.CustomRequest;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/** Refuses faults that the stack cannot aim, and a topology or node image that does not suit them, before the session deploys anything. */
final class FaultCheck implements BeforeEachCallback {
    @Override
    public void beforeEach(ExtensionContext context) {
        var request = ScenarioRun.request(context);
        var faults = ScenarioExtension.plan(request).faults();
        ScenarioExtension.requireTopology(
                context.getRequiredTestClass(), faults.procedure().topology(), request);
        var selection = request.faultSelection();
        var planned = selection.planned(faults, request.testbed().topology());
        if (request.stack().own().flatMap(CustomRequest::existingCluster).isEmpty()) {
            selection.requireNodes(
                    faults,
                    planned,
                    capability -> ScenarioExtension.start(context)
                            .attempt(() -> ScenarioExtension.harness(request).expectedCapabilities(request.testbed()))
                            .contains(capability));
        }
    }
}
