package aeterna.chaos.driver.mysql;

import aeterna.chaos.client.ClientAdvice;
import aeterna.chaos.client.ClientDraft;
import aeterna.chaos.client.ClientKeys;
import aeterna.chaos.client.ClientProtocol;
import aeterna.chaos.client.CustomEndpoint;
import aeterna.chaos.client.EndpointSpec;
import aeterna.chaos.client.ServicePort;
import aeterna.chaos.client.ServicePort.Variable;
import aeterna.chaos.client.tcp.TcpGreeting;
import aeterna.chaos.driver.DraftLogin;
import aeterna.chaos.extension.Arguments;
import aeterna.chaos.extension.Key;
import aeterna.chaos.extension.ValueType;
import aeterna.chaos.model.Problem;
import aeterna.chaos.time.Timekeeper;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/** {@code mysql}: inserts and selects rows in MySQL, MariaDB and their clusters. */
public record MySqlProtocol() implements ClientProtocol {
    static final Key<Map<String, String>> SESSION_VARIABLES = Key.optional(
            "sessionVariables",
            ValueType.mapOf(ValueType.text().withSchema("{'type': ['string', 'number', 'boolean']}")),
            "Variables to set on each connection, such as `{wsrep_sync_wait: 1}`.");
    static final Key<Boolean> CREATE_DATABASE = Key.optional(
                    "createDatabase", ValueType.flag(), "Creates the database if it does not exist.")
            .withDefault("false");

    private static final TcpGreeting GREETING = new TcpGreeting("MySQL", "", "_password");
    private static final Pattern GALERA = Pattern.compile("(?i)wsrep[-_]on\\W{1,4}(on|1|true)\\b");
    private static final String VARIABLE = "(MYSQL|MARIADB)_";

    @Override
    public String name() {
        return "mysql";
    }

    @Override
    public String description() {
        return "`SERVICE:PORT/DATABASE` of MySQL or MariaDB. The client creates the table `chaos_write` and inserts rows."
                + " Requires `secret`, or `username` and a client certificate.";
    }

    @Override
    public Set<Feature> features() {
        return Set.of(
                Feature.WRITES,
                Feature.DURABLE,
                Feature.TLS,
                Feature.NAMES_INSTANCE,
                Feature.LIMITED_CONNECTIONS,
                Feature.REGISTERS,
                Feature.TRANSACTIONS);
    }

    @Override
    public Authentication authentication() {
        return Authentication.REQUIRED;
    }

    @Override
    public List<Key<?>> keys() {
        return List.of(ClientKeys.RISK_REPLICATION, ClientKeys.RECONNECT_ON_ERROR, SESSION_VARIABLES, CREATE_DATABASE);
    }

    @Override
    public List<UrlScheme> schemes() {
        return List.of(new UrlScheme("mysql", 3306, false), new UrlScheme("mariadb", 3306, false));
    }

    @Override
    public void validate(String path, Arguments client) {
        if (!path.matches("[\\p{L}\\w$-]{1,64}")) {
            throw new Problem(
                    "the address must end with a database name",
                    "Use SERVICE:PORT/DATABASE without parameters, such as \"db:3306/shop\".");
        }
        for (var name : client.find(SESSION_VARIABLES).orElse(Map.of()).keySet()) {
            if (!name.matches("\\w+")) {
                throw client.problem(
                        SESSION_VARIABLES,
                        "invalid variable name '" + name + "'",
                        "Use letters, digits and underscores.");
            }
            if (name.matches("(?i)autocommit|sql_select_limit")) {
                throw client.problem(
                        SESSION_VARIABLES,
                        "'" + name + "' could make the client report data loss by mistake",
                        "Remove it.");
            }
        }
    }

    @Override
    public CustomEndpoint endpoint(EndpointSpec client) {
        return new MySqlEndpoint(new MySqlServer(client), Timekeeper.system());
    }

    /** MySQL negotiates TLS in plain text, so a closed connection says nothing about TLS. */
    @Override
    public Optional<String> advice(String error, boolean tls) {
        return ClientAdvice.when(error, "read-only", ClientAdvice.USE_PRIMARY)
                .or(() -> ClientAdvice.when(
                        error, "Unknown database", "correct the address, or set createDatabase: true"))
                .or(() -> ClientAdvice.when(
                        error, "Access denied.* to database", "check the database name and the user's grants"))
                .or(() -> ClientAdvice.when(
                        error, "Access denied for", "check 'secret' and 'username', and whether the user needs 'tls'"))
                .or(() -> ClientAdvice.when(error, "insecure transport", ClientAdvice.USE_TLS))
                .or(() -> ClientAdvice.when(
                        error, "ssl not enabled", "this server does not use TLS: remove 'tls' from the client"))
                .or(() -> tls ? ClientAdvice.aboutTls(error, true) : Optional.empty());
    }

    @Override
    public Optional<ClientDraft> draft(ServicePort port) {
        // The other ports of a server often have its name too, as in mysql-metrics.
        return port.named("3306|mysql|mariadb") && !port.named("metrics|exporter|admin|9104|3306[0-2]|456[78]|4444")
                ? Optional.of(client(port))
                : Optional.empty();
    }

    private ClientDraft client(ServicePort port) {
        var galera = port.containersMention("wsrep")
                || port.containersMention("galera")
                || port.configured(GALERA).isPresent()
                || port.variable(".*(GALERA|WSREP).*").isPresent();
        var replica = port.variable(VARIABLE + "REPLICATION_MODE")
                .flatMap(Variable::text)
                .filter("slave"::equals);
        if (replica.isPresent() || (port.mayReachReplica() && !galera)) {
            return GREETING.draft(port.address(), TcpGreeting.REPLICA);
        }
        var database = DraftLogin.name(port.variable(VARIABLE + "DATABASE"));
        var draft = database.map(name -> ClientDraft.of(this, port.address() + "/" + name))
                .orElseGet(
                        () -> ClientDraft.of(this, port.address() + "/chaos").withYaml(CREATE_DATABASE.name(), "true"));
        return database.flatMap(granted -> DraftLogin.ofUser(port, VARIABLE + "USER", VARIABLE + "PASSWORD"))
                .or(() -> DraftLogin.ofRoot(port, VARIABLE + "ROOT_USER", VARIABLE + "ROOT_PASSWORD"))
                .or(() -> DraftLogin.ofRoot(port, VARIABLE + "ROOT_USER", ".*ROOT_?PASS(WORD)?"))
                .map(login -> port.withTlsIfNeeded(login.addTo(draft)))
                .orElseGet(() -> GREETING.draft(port.address(), TcpGreeting.NO_SECRET));
    }
}
