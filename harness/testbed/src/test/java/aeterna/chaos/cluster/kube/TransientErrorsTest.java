package aeterna.chaos.cluster.kube;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchRuntimeException;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.net.ConnectException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TransientErrorsTest {
    @ParameterizedTest
    @CsvSource({"409, true", "429, true", "500, true", "503, true", "400, false", "422, false"})
    void onlyAMalformedRequestFailsAgain(int code, boolean passes) {
        assertThat(TransientErrors.includes(new KubernetesClientException("refused", code, null)))
                .isEqualTo(passes);
    }

    @Test
    void aLostConnectionPasses() {
        assertThat(TransientErrors.includes(new KubernetesClientException("list failed", new ConnectException())))
                .isTrue();
    }

    @ParameterizedTest
    @CsvSource({"'{\"kind\": '", "'kind: Pod\nkind: [Pod'", "'{\"spec\": {\"containers\": 3}}'"})
    void aParseErrorDoesNotPass(String text) {
        var failure = catchRuntimeException(() -> new KubernetesSerialization().unmarshal(text, Pod.class));

        assertThat(failure).isNotNull().matches(one -> !TransientErrors.includes(one));
    }

    @Test
    void aProgrammingErrorDoesNotPass() {
        assertThat(TransientErrors.includes(new NullPointerException())).isFalse();
    }
}
