package aeterna.chaos.client.grpc;

import aeterna.chaos.client.ClientDraft;
import aeterna.chaos.client.ClientDraft.PortMatch;
import aeterna.chaos.client.ClientProtocol;
import aeterna.chaos.client.CustomEndpoint;
import aeterna.chaos.client.EndpointSpec;
import aeterna.chaos.client.ServicePort;
import aeterna.chaos.client.http.ClientHeader;
import aeterna.chaos.extension.Arguments;
import aeterna.chaos.model.Problem;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/** {@code grpc}: the standard health check. */
public record GrpcProtocol() implements ClientProtocol {
    private static final Pattern COMMAND = Pattern.compile("(?s)grpc[_-]health[_-]probe.*?-addr[=\\s]\\S*:(\\d+).*");
    private static final Pattern TLS_OPTION = Pattern.compile("\\s--?tls(\\s|$|=true)");
    private static final Pattern SERVICE_OPTION = Pattern.compile("-service[=\\s](\\S+)");

    @Override
    public String name() {
        return "grpc";
    }

    @Override
    public String description() {
        return "`SERVICE:PORT` or `SERVICE:PORT/NAME`. The client calls the gRPC health check, for the server"
                + " or for that name. `secret` is for basic authentication.";
    }

    @Override
    public Set<Feature> features() {
        return Set.of(Feature.TLS, Feature.HEADERS);
    }

    @Override
    public Authentication authentication() {
        return Authentication.USER_AND_PASSWORD;
    }

    @Override
    public List<UrlScheme> schemes() {
        return List.of(new UrlScheme("grpc", 0, false), new UrlScheme("grpcs", 0, true));
    }

    @Override
    public void validate(String path, Arguments client) {
        if (!path.matches("[\\w.-]*")) {
            throw new Problem(
                    "invalid gRPC service name '" + path + "'",
                    "The client calls only the health check. Use SERVICE:PORT, or add a name that it knows: quote:8080/shop.Quotes.");
        }
        ClientHeader.rejectManaged(client, "content-type|te");
        ClientHeader.rejectHttp1Only(client);
    }

    @Override
    public CustomEndpoint endpoint(EndpointSpec client) {
        return new GrpcEndpoint(client);
    }

    @Override
    public Optional<ClientDraft> draft(ServicePort port) {
        var probe = port.probe("grpc");
        var command = port.readinessCommand(COMMAND).map(found -> found.group()).orElse("");
        var probed = probe.isPresent() || !command.isEmpty();
        if (!probed && !port.named("grpc.*|50051")) {
            return Optional.empty();
        }
        var service = probe.flatMap(found -> found.textAt("service"))
                .or(() -> SERVICE_OPTION
                        .matcher(command)
                        .results()
                        .map(found -> found.group(1))
                        .findFirst())
                .filter(name -> name.matches("[\\w.-]+"));
        var draft = ClientDraft.of(
                        this, port.address() + service.map(name -> "/" + name).orElse(""))
                .guessedUnless(probed, "the server has the gRPC health service")
                .matchedBy(PortMatch.HEALTH_SERVICE);
        // The kubelet's gRPC probes never use TLS.
        var tls = probe.isEmpty() && (port.tls() || TLS_OPTION.matcher(command).find());

        return Optional.of(tls ? port.withTls(draft) : draft);
    }
}
