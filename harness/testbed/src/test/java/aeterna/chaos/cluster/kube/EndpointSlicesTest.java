package aeterna.chaos.cluster.kube;

import static org.assertj.core.api.Assertions.assertThat;

import aeterna.chaos.cluster.state.EndpointSliceStatus;
import aeterna.chaos.cluster.state.EndpointSliceStatus.ReadyEndpoint;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointSlice;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.util.List;
import org.junit.jupiter.api.Test;

class EndpointSlicesTest {
    private static EndpointSliceStatus status(String endpoints) {
        var json = "{'apiVersion': 'discovery.k8s.io/v1', 'kind': 'EndpointSlice', 'metadata': {'name': 'db-x',"
                + " 'labels': {'kubernetes.io/service-name': 'db'}}, 'endpoints': " + endpoints + "}";
        return Informers.sliceStatus(
                new KubernetesSerialization().unmarshal(json.replace('\'', '"'), EndpointSlice.class));
    }

    @Test
    void onlyReadyEndpointsHaveNames() {
        assertThat(status("""
                [{'addresses': ['10.42.0.1'], 'hostname': 'db-0', 'conditions': {'ready': false, 'serving': true}},
                 {'addresses': ['10.42.0.2'], 'hostname': 'db-1', 'conditions': {'ready': true, 'serving': false, 'terminating': true}},
                 {'addresses': ['10.42.0.3']}]"""))
                .isEqualTo(new EndpointSliceStatus(
                        "db-x",
                        "db",
                        List.of(new ReadyEndpoint("10.42.0.2", "db-1"), new ReadyEndpoint("10.42.0.3", "10-42-0-3"))));
        assertThat(status("null").ready()).isEmpty();
    }
}
