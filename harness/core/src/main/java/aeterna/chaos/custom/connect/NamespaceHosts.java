package aeterna.chaos.custom.connect;

import aeterna.chaos.cluster.Cluster;
import aeterna.chaos.cluster.state.ChangeListener;
import aeterna.chaos.cluster.state.EndpointSliceStatus;
import aeterna.chaos.cluster.state.PodListener;
import aeterna.chaos.cluster.state.PodStatus;
import aeterna.chaos.cluster.state.Subscription;
import aeterna.chaos.manifest.KubeObjects;
import aeterna.chaos.yaml.Yaml;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Resolves the IP addresses and DNS names of one namespace's pods and Services, and nothing else. Names come from the
 * EndpointSlices, as in the cluster's DNS. It answers from memory, so that an outage of the API server or of that DNS does not reach the
 * clients. Thread-safe.
 */
final class NamespaceHosts implements AutoCloseable {
    private final Cluster cluster;
    private final String namespace;
    private final Executor background;
    private final Map<String, PodStatus> pods = new ConcurrentSkipListMap<>();
    private final Map<String, EndpointSliceStatus> slices = new ConcurrentSkipListMap<>();
    private final AtomicBoolean listing = new AtomicBoolean();
    private final AtomicInteger turn = new AtomicInteger();
    private final Subscription watch;
    private final Subscription sliceWatch;
    private volatile List<Yaml> services;
    private volatile boolean stale;

    NamespaceHosts(Cluster cluster, String namespace, Executor background) {
        this.cluster = cluster;
        this.namespace = namespace;
        this.background = background;
        services = cluster.services(namespace);
        watch = cluster.watchPods(namespace, new PodListener() {
            @Override
            public void seen(PodStatus pod) {
                pods.put(pod.name(), pod);
                // Services come and go with their pods.
                stale = true;
            }

            @Override
            public void gone(PodStatus pod) {
                pods.computeIfPresent(pod.name(), (name, known) -> known.uid().equals(pod.uid()) ? null : known);
            }

            @Override
            public void missed(String why) {
                // The watch reports the differences when it resumes.
            }
        });
        try {
            sliceWatch = watchSlices();
        } catch (RuntimeException failed) {
            watch.close();
            throw failed;
        }
    }

    private Subscription watchSlices() {
        return cluster.watchEndpointSlices(namespace, new ChangeListener<>() {
            @Override
            public void seen(EndpointSliceStatus slice) {
                slices.compute(slice.name(), (name, old) -> slice.ready().isEmpty() ? null : slice);
                stale = true;
            }

            @Override
            public void missed(String why) {
                // The watch reports the differences when it resumes.
            }
        });
    }

    boolean knows(String host) {
        return !addresses(host).isEmpty();
    }

    /** The IP address for a new connection. The pods of a headless Service take turns. */
    Optional<String> resolve(String host) {
        var all = addresses(host);
        return all.size() < 2
                ? all.stream().findFirst()
                : Optional.of(all.get(Math.floorMod(turn.getAndIncrement(), all.size())));
    }

    private List<String> addresses(String host) {
        if (stale && listing.compareAndSet(false, true)) {
            background.execute(this::listServices);
        }
        if (isPod(host)
                || services.stream()
                        .anyMatch(service ->
                                service.is(host, "spec", "clusterIP") && new ServiceRouting(service).proxied())) {
            return List.of(host);
        }
        var name = host.toLowerCase(Locale.ROOT).replaceFirst("(\\.cluster\\.local)?\\.?$", "");
        if (name.endsWith("." + namespace + ".pod")) {
            return running()
                    .map(PodStatus::address)
                    .filter(address -> name.equals(address.replaceAll("[.:]", "-") + "." + namespace + ".pod"))
                    .limit(1)
                    .toList();
        }
        // A Service may have the name of its namespace, so `a.b` has two readings.
        var qualified = inNamespace(name.replaceFirst("\\." + namespace + "(\\.svc)?$", ""));
        return qualified.isEmpty() ? inNamespace(name) : qualified;
    }

    /** @param name {@code SERVICE} or {@code HOSTNAME.SERVICE}; a pod's name alone has no DNS record */
    private List<String> inNamespace(String name) {
        var labels = name.split("\\.", 2);
        if (labels.length == 2) {
            return published(labels[1], labels[0]::equals);
        }
        return services.stream()
                .filter(service -> KubeObjects.name(service).equals(name))
                .findFirst()
                .map(service -> new ServiceRouting(service).proxied()
                        ? service.textAt("spec", "clusterIP").stream().toList()
                        : published(name, any -> true))
                .orElse(List.of());
    }

    /** A Service without a selector may list any address, so only those of this namespace's pods count. */
    private List<String> published(String service, Predicate<String> hostname) {
        return slices.values().stream()
                .filter(slice -> slice.service().equals(service))
                .flatMap(slice -> slice.ready().stream())
                .filter(endpoint -> hostname.test(endpoint.hostname()))
                .map(EndpointSliceStatus.ReadyEndpoint::address)
                .filter(this::isPod)
                .distinct()
                .sorted()
                .toList();
    }

    private boolean isPod(String address) {
        return running().anyMatch(pod -> pod.address().equals(address));
    }

    private Stream<PodStatus> running() {
        return pods.values().stream()
                .filter(pod -> !pod.address().isEmpty()
                        && !List.of("Succeeded", "Failed").contains(pod.phase()));
    }

    private void listServices() {
        stale = false;
        try {
            services = cluster.services(namespace);
        } catch (RuntimeException unavailable) {
            stale = true;
        } finally {
            listing.set(false);
        }
    }

    @Override
    public void close() {
        sliceWatch.close();
        watch.close();
    }
}
