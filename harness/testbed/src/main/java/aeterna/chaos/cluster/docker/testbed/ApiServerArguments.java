package aeterna.chaos.cluster.docker.testbed;

import aeterna.chaos.cluster.TestbedRequest;
import java.util.Map;
import java.util.TreeMap;

/** The flags of a testbed's API server, for every distribution. */
public final class ApiServerArguments {
    private ApiServerArguments() {}

    /** The node timers' flags, and those for the MutatingAdmissionPolicy that raises the workers' allocatable resources. */
    public static Map<String, String> of(TestbedRequest request) {
        var arguments = new TreeMap<>(request.timers().apiServer());
        arguments.merge("feature-gates", "MutatingAdmissionPolicy=true", ApiServerArguments::both);
        arguments.merge("runtime-config", "admissionregistration.k8s.io/v1beta1=true", ApiServerArguments::both);
        return arguments;
    }

    private static String both(String first, String second) {
        return first + "," + second;
    }
}
