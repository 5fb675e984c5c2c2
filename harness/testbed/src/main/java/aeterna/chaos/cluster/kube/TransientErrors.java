package aeterna.chaos.cluster.kube;

import io.fabric8.kubernetes.client.KubernetesClientException;
import java.io.IOException;
import java.util.Set;
import org.apache.commons.lang3.exception.ExceptionUtils;
import tools.jackson.core.JacksonException;

/** Tells the errors that can pass from those that every retry would repeat. */
final class TransientErrors {
    /** Bad Request, Method Not Allowed, Content Too Large, Unsupported Media Type and Unprocessable Content. */
    private static final Set<Integer> MALFORMED = Set.of(400, 405, 413, 415, 422);

    private TransientErrors() {}

    static boolean includes(RuntimeException failure) {
        var chain = ExceptionUtils.getThrowableList(failure);
        return chain.stream().anyMatch(one -> one instanceof KubernetesClientException || one instanceof IOException)
                && chain.stream().noneMatch(TransientErrors::isLasting);
    }

    /** The client wraps its parse errors as it wraps a lost connection. */
    private static boolean isLasting(Throwable one) {
        return one instanceof JacksonException
                || (one instanceof KubernetesClientException refused && MALFORMED.contains(refused.getCode()));
    }
}
