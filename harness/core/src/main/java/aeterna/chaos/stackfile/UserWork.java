package aeterna.chaos.stackfile;

import aeterna.chaos.model.Client;
import aeterna.chaos.model.Promise;
import aeterna.chaos.yaml.ValidationErrors;
import aeterna.chaos.yaml.Yaml;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The container clients, background loads and checks of a stack file. */
public record UserWork(List<ContainerClientSpec> clients, List<LoadSpec> loads, List<CheckSpec> checks) {
    /** No container clients, loads or checks. */
    public static final UserWork NONE = new UserWork(List.of(), List.of(), List.of());

    /** Whether an entry of {@code clients} is meant as a container client. */
    static boolean isContainerClient(Yaml value) {
        return value.at("image").isPresent() || value.at("command").isPresent();
    }

    /** Reads the valid entries, and adds an objection for each of the others. */
    static UserWork read(Section file, Path directory, ValidationErrors errors) {
        var clients = file.entries(
                "clients",
                UserWork::isContainerClient,
                (name, value) -> ContainerClientSpec.read(name, value, directory),
                errors);
        var rate = clients.stream().mapToInt(ContainerClientSpec::rate).sum();
        if (rate > ContainerClientSpec.MAX_RATE) {
            errors.add(
                    clients.getLast().container().place(),
                    "the container clients have a total rate of " + rate + ", and the maximum is "
                            + ContainerClientSpec.MAX_RATE,
                    "Lower their rates, and generate more traffic under 'load'.");
        }
        var loads = file.entries("load", any -> true, (name, value) -> LoadSpec.read(name, value, directory), errors);
        var checks =
                file.entries("checks", any -> true, (name, value) -> CheckSpec.read(name, value, directory), errors);
        return clients.isEmpty() && loads.isEmpty() && checks.isEmpty() ? NONE : new UserWork(clients, loads, checks);
    }

    public List<String> clientNames() {
        return clients.stream().map(ContainerClientSpec::name).toList();
    }

    /** The request schedules of the container clients, to decide whether a promise can be judged. */
    public List<Client> schedules() {
        return clients.stream().map(client -> client.schedule(false)).toList();
    }

    /** One promise for each check. */
    public List<Promise> promises() {
        return checks.stream().map(CheckSpec::promise).toList();
    }

    public Set<String> images() {
        return containers().map(ContainerSpec::image).collect(Collectors.toCollection(TreeSet::new));
    }

    /**
     * Refuses what only a testbed can run.
     *
     * @throws aeterna.chaos.model.Problem with each such entry
     */
    public void requireExistingClusterSupport() {
        var errors = new ValidationErrors();
        var places = new ArrayList<Yaml>();
        containers().map(ContainerSpec::place).forEach(place -> {
            places.add(place);
            errors.add(
                    place,
                    "container clients, loads and command checks cannot run in an existing cluster",
                    "Run this file on a testbed, or remove the entry.");
        });
        checks.stream()
                .flatMap(check -> check.query().flatMap(CheckSpec.PromqlSpec::service).stream())
                .forEach(service -> {
                    places.add(service.place());
                    errors.add(
                            service.place(),
                            "a PromQL check cannot use 'service' in an existing cluster",
                            "Specify a 'url' that this machine can reach.");
                });
        if (!places.isEmpty()) {
            errors.throwIfAny(
                    places.get(0).file(), "cannot run in an existing cluster", "See docs/guides/custom-clients.md.");
        }
    }

    private Stream<ContainerSpec> containers() {
        return Stream.of(
                        clients.stream().map(ContainerClientSpec::container),
                        loads.stream().map(LoadSpec::container),
                        checks.stream().flatMap(check -> check.container().stream()))
                .flatMap(containers -> containers);
    }
}
