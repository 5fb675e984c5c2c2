package aeterna.chaos.client.protocol;

import aeterna.chaos.client.EndpointSpec;
import aeterna.chaos.client.http.HttpPlan;
import aeterna.chaos.client.http.HttpPlanKeys;
import aeterna.chaos.client.tcp.TcpEndpoint.TcpExchange;
import aeterna.chaos.client.tcp.TcpProtocol;
import aeterna.chaos.custom.connect.ClientSecrets;
import aeterna.chaos.stackfile.ClientSection;
import aeterna.chaos.stackfile.ClientSpec;
import aeterna.chaos.yaml.Yaml;
import java.util.Map;
import java.util.Optional;

/** Creates clients from their YAML, as a run does. Every Secret has a user name and a password. */
public final class TestClients {
    public static final String PASSWORD = "hunter22";

    private TestClients() {}

    public static ClientSpec parse(String name, String keys) {
        return ClientSection.read(name, Yaml.parse("stack.yaml", "{" + keys + "}"), Optional.of("shop"));
    }

    public static EndpointSpec spec(ClientSpec client, String address) {
        return new ClientSecrets((namespace, name) -> Map.of("username", "app", "password", PASSWORD), "shop", client)
                .endpoint(address);
    }

    /** The requests of an http client, as a probe receives them. */
    public static HttpPlan plan(ClientSpec client) {
        var spec = spec(client, "unused:1");
        return HttpPlanKeys.plan(spec, spec.read(ClientSection.keysOf(client.protocol())));
    }

    /** The bytes of a tcp client, as a probe receives them. */
    public static TcpExchange exchange(ClientSpec client) {
        return TcpProtocol.exchange(
                spec(client, "unused:1").read(client.protocol().keys()));
    }
}
