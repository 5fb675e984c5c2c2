package aeterna.chaos.cluster.kube;

import aeterna.chaos.model.Problem;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** Runs a command in a pod's first container. */
record PodCommand(KubernetesClient client, Duration timeout) {
    /** Returns the output; throws a {@link Problem} when it fails or takes too long. */
    String run(String namespace, String pod, String... command) {
        var out = new ByteArrayOutputStream();
        var err = new ByteArrayOutputStream();
        try (var run = client.pods()
                .inNamespace(namespace)
                .withName(pod)
                .writingOutput(out)
                .writingError(err)
                .exec(command)) {
            int code = run.exitCode().get(timeout.toMillis(), TimeUnit.MILLISECONDS);
            if (code == 0) {
                return out.toString(StandardCharsets.UTF_8);
            }
            throw new Problem(
                    String.join(" ", command) + " in pod " + pod + " exited with code " + code + ": "
                            + err.toString(StandardCharsets.UTF_8).strip(),
                    "Check the pod's log.");
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
            throw new Problem("interrupted while running a command in pod " + pod, "Run the command again.", stopped);
        } catch (ExecutionException | TimeoutException failed) {
            throw new Problem(
                    String.join(" ", command) + " in pod " + pod + " did not finish: " + failed,
                    "Check that its node is running with `./chaos status`.",
                    failed);
        }
    }
}
