package aeterna.chaos.cluster.kube;

import aeterna.chaos.cluster.state.ChangeListener;
import aeterna.chaos.cluster.state.DesiredReplicas;
import aeterna.chaos.cluster.state.EndpointSliceStatus;
import aeterna.chaos.cluster.state.EndpointsStatus;
import aeterna.chaos.cluster.state.LeaseStatus;
import aeterna.chaos.cluster.state.Subscription;
import aeterna.chaos.yaml.Yaml;
import io.fabric8.kubernetes.api.model.EndpointAddress;
import io.fabric8.kubernetes.api.model.Endpoints;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.coordination.v1.Lease;
import io.fabric8.kubernetes.api.model.coordination.v1.LeaseSpec;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointSlice;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.Informable;
import io.fabric8.kubernetes.client.informers.ResourceEventHandler;
import io.fabric8.kubernetes.client.informers.SharedIndexInformer;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;

/** Starts informers and reports their watch failures. */
final class Informers {
    private Informers() {}

    /**
     * Watches until closed.
     *
     * @param what the resource, such as {@code pods}
     * @param status converts an object for the listener
     * @param deleted the status to report for a deleted object of that name
     */
    private static <T extends HasMetadata, S> Subscription listen(
            SharedIndexInformer<T> informer,
            String what,
            Function<T, S> status,
            Function<String, S> deleted,
            ChangeListener<S> listener) {
        informer.addEventHandler(handler(
                object -> listener.seen(status.apply(object)),
                (object, missed) ->
                        listener.seen(deleted.apply(object.getMetadata().getName()))));
        informer.exceptionHandler((started, failed) -> {
            listener.missed(broken(what, failed));
            return true;
        });
        informer.run();
        return informer::close;
    }

    /** @param gone receives a deleted object's last known state, and whether the delete event was missed */
    static <T> ResourceEventHandler<T> handler(Consumer<T> seen, BiConsumer<T, Boolean> gone) {
        return new ResourceEventHandler<T>() {
            @Override
            public void onAdd(T object) {
                seen.accept(object);
            }

            @Override
            public void onUpdate(T before, T object) {
                seen.accept(object);
            }

            @Override
            public void onDelete(T object, boolean missed) {
                gone.accept(object, missed);
            }
        };
    }

    static String broken(String what, Throwable failed) {
        return "the watch on " + what + " failed: " + failed.getMessage();
    }

    static Subscription endpoints(KubernetesClient client, String namespace, ChangeListener<EndpointsStatus> listener) {
        return listen(
                client.endpoints().inNamespace(namespace).runnableInformer(0),
                "endpoints",
                Informers::endpointsStatus,
                name -> new EndpointsStatus(name, List.of()),
                listener);
    }

    private static EndpointsStatus endpointsStatus(Endpoints endpoints) {
        var ready = Optional.ofNullable(endpoints.getSubsets()).orElse(List.of()).stream()
                .flatMap(subset -> Optional.ofNullable(subset.getAddresses()).orElse(List.of()).stream())
                .map(Informers::target)
                .distinct()
                .sorted()
                .toList();
        return new EndpointsStatus(endpoints.getMetadata().getName(), ready);
    }

    private static String target(EndpointAddress address) {
        var pod = address.getTargetRef();
        return pod == null || pod.getName() == null ? Objects.requireNonNullElse(address.getIp(), "?") : pod.getName();
    }

    static Subscription endpointSlices(
            KubernetesClient client, String namespace, ChangeListener<EndpointSliceStatus> listener) {
        return listen(
                client.discovery().v1().endpointSlices().inNamespace(namespace).runnableInformer(0),
                "EndpointSlices",
                Informers::sliceStatus,
                name -> new EndpointSliceStatus(name, "", List.of()),
                listener);
    }

    static EndpointSliceStatus sliceStatus(EndpointSlice slice) {
        var ready = Optional.ofNullable(slice.getEndpoints()).orElse(List.of()).stream()
                // An unknown condition means ready.
                .filter(endpoint -> endpoint.getConditions() == null
                        || !Boolean.FALSE.equals(endpoint.getConditions().getReady()))
                .flatMap(endpoint -> endpoint.getAddresses().stream()
                        .map(address -> new EndpointSliceStatus.ReadyEndpoint(
                                address,
                                Objects.requireNonNullElse(endpoint.getHostname(), address.replaceAll("[.:]", "-")))))
                .toList();
        var metadata = slice.getMetadata();
        return new EndpointSliceStatus(
                metadata.getName(), metadata.getLabels().getOrDefault("kubernetes.io/service-name", ""), ready);
    }

    static Subscription replicas(KubernetesClient client, String namespace, ChangeListener<DesiredReplicas> listener) {
        var deployments = listen(
                client.apps().deployments().inNamespace(namespace).runnableInformer(0),
                "Deployments",
                one -> new DesiredReplicas(
                        "Deployment", one.getMetadata().getName(), one.getSpec().getReplicas()),
                name -> new DesiredReplicas("Deployment", name, 0),
                listener);
        try {
            var sets = listen(
                    client.apps().statefulSets().inNamespace(namespace).runnableInformer(0),
                    "StatefulSets",
                    one -> new DesiredReplicas(
                            "StatefulSet",
                            one.getMetadata().getName(),
                            one.getSpec().getReplicas()),
                    name -> new DesiredReplicas("StatefulSet", name, 0),
                    listener);
            return () -> {
                deployments.close();
                sets.close();
            };
        } catch (RuntimeException failed) {
            deployments.close();
            throw failed;
        }
    }

    /** Without Helm's release records, which are large and compressed, and without the settings of Kubernetes itself. */
    static Subscription configuration(KubernetesClient client, Consumer<Yaml> listener) {
        var json = client.getKubernetesSerialization();
        Consumer<HasMetadata> pass = object -> listener.accept(Yaml.parse(object.getKind(), json.asJson(object)));
        var informers = List.of(
                passing(client.secrets().inAnyNamespace().withoutField("type", "helm.sh/release.v1"), true, pass),
                passing(
                        client.configMaps().inAnyNamespace().withoutField("metadata.namespace", "kube-system"),
                        true,
                        pass),
                // The variables and arguments of a pod never change.
                passing(client.pods().inAnyNamespace().withoutField("metadata.namespace", "kube-system"), false, pass));
        Subscription all = () -> informers.forEach(SharedIndexInformer::close);
        try {
            informers.forEach(SharedIndexInformer::run);
        } catch (RuntimeException failed) {
            all.close();
            throw failed;
        }
        return all;
    }

    private static <T extends HasMetadata> SharedIndexInformer<T> passing(
            Informable<T> objects, boolean withUpdates, Consumer<HasMetadata> listener) {
        var informer = objects.runnableInformer(0);
        var passed = ConcurrentHashMap.<String>newKeySet();
        informer.addEventHandler(handler(
                object -> {
                    if (withUpdates || passed.add(object.getMetadata().getUid())) {
                        listener.accept(object);
                    }
                },
                (object, missed) -> {}));
        // A fault may stop the API server. A failure at the start is reported instead.
        informer.exceptionHandler((started, failed) -> started);
        return informer;
    }

    static Subscription leases(KubernetesClient client, String namespace, ChangeListener<LeaseStatus> listener) {
        return listen(
                client.leases().inNamespace(namespace).runnableInformer(0),
                "leases",
                Informers::leaseStatus,
                name -> new LeaseStatus(name, "", "", Duration.ZERO),
                listener);
    }

    static LeaseStatus leaseStatus(Lease lease) {
        var spec = Objects.requireNonNullElseGet(lease.getSpec(), LeaseSpec::new);
        return new LeaseStatus(
                lease.getMetadata().getName(),
                Objects.requireNonNullElse(spec.getHolderIdentity(), ""),
                String.valueOf(spec.getRenewTime()),
                Duration.ofSeconds(Objects.requireNonNullElse(spec.getLeaseDurationSeconds(), 0)));
    }
}
