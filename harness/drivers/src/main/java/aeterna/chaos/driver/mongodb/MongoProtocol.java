package aeterna.chaos.driver.mongodb;

import aeterna.chaos.client.ClientAdvice;
import aeterna.chaos.client.ClientDraft;
import aeterna.chaos.client.ClientKeys;
import aeterna.chaos.client.ClientProtocol;
import aeterna.chaos.client.CustomEndpoint;
import aeterna.chaos.client.EndpointSpec;
import aeterna.chaos.client.ServicePort;
import aeterna.chaos.client.redis.ClientStarts;
import aeterna.chaos.client.tcp.TcpGreeting;
import aeterna.chaos.driver.DraftLogin;
import aeterna.chaos.extension.Arguments;
import aeterna.chaos.extension.Key;
import aeterna.chaos.extension.ValueType;
import aeterna.chaos.model.Problem;
import aeterna.chaos.time.Timekeeper;
import aeterna.chaos.yaml.Yaml;
import com.mongodb.ReadConcern;
import com.mongodb.ReadConcernLevel;
import com.mongodb.ReadPreference;
import com.mongodb.WriteConcern;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** {@code mongodb}: inserts and finds documents in a replica set, a sharded cluster or a standalone server. */
public record MongoProtocol() implements ClientProtocol {
    static final Key<WriteConcern> WRITE_CONCERN = Key.optional(
            "writeConcern",
            ValueType.custom(
                    "`majority` or integer",
                    "{'anyOf': [{'const': 'majority'}, {'type': 'integer', 'minimum': 1, 'maximum': 50}]}",
                    MongoProtocol::writeConcern),
            "How many members must have a write before it is acknowledged; by default, the server decides.");
    static final Key<Boolean> JOURNAL = Key.optional(
            "journal",
            ValueType.flag(),
            "Whether those members must have synced the write to disk. Requires `writeConcern`.");
    static final Key<ReadConcern> READ_CONCERN = Key.optional(
            "readConcern",
            ValueType.oneOf("local", "available", "majority", "snapshot", "linearizable")
                    .map(level -> new ReadConcern(ReadConcernLevel.fromString(level))),
            "Which writes a read may see; by default, the server decides.");
    static final Key<ReadPreference> READ_PREFERENCE = Key.optional(
                    "readPreference",
                    ValueType.oneOf("primary", "primaryPreferred", "secondary", "secondaryPreferred", "nearest")
                            .<ReadPreference>map(ReadPreference::valueOf),
                    "Which members serve reads.")
            .withDefault("primary");
    static final Key<String> AUTH_SOURCE = Key.optional(
                    "authSource",
                    ValueType.text().where(MongoProtocol::isDatabase, "Use a database name, such as admin."),
                    "The database that defines the user.")
            .withDefault("admin");
    static final Key<Boolean> DIRECT_CONNECTION = Key.optional(
                    "directConnection",
                    ValueType.flag(),
                    "Uses only the Service, and not the addresses that a replica set advertises.")
            .withDefault("false");
    static final Key<Boolean> RETRY_WRITES = Key.optional(
                    "retryWrites",
                    ValueType.flag(),
                    "Whether the driver resends a write after a failover. The servers must discard the copy.")
            .withDefault("true");
    static final Key<Boolean> RETRY_READS = Key.optional(
                    "retryReads", ValueType.flag(), "Whether the driver resends a read after a failover.")
            .withDefault("true");

    private static final TcpGreeting GREETING = new TcpGreeting("MongoDB", "GET / HTTP/1.0\r\n\r\n", "MongoDB");
    private static final String ROOT = "MONGO(DB)?_(INITDB_)?ROOT_";
    private static final int MAX_MEMBERS = 50;

    @Override
    public String name() {
        return "mongodb";
    }

    @Override
    public String description() {
        return "`SERVICE:PORT/DATABASE` of a replica set, mongos or standalone server. The client inserts documents into the"
                + " collection `chaos_write`.";
    }

    @Override
    public Set<Feature> features() {
        return Set.of(Feature.WRITES, Feature.DURABLE, Feature.TLS, Feature.NAMES_INSTANCE, Feature.REGISTERS);
    }

    @Override
    public Authentication authentication() {
        return Authentication.USER_AND_PASSWORD;
    }

    @Override
    public List<Key<?>> keys() {
        return List.of(
                WRITE_CONCERN,
                JOURNAL,
                READ_CONCERN,
                READ_PREFERENCE,
                AUTH_SOURCE,
                DIRECT_CONNECTION,
                RETRY_WRITES,
                RETRY_READS);
    }

    @Override
    public List<UrlScheme> schemes() {
        return List.of(new UrlScheme("mongodb", 27017, false));
    }

    @Override
    public void validate(String path, Arguments client) {
        if (!isDatabase(path)) {
            throw new Problem(
                    "the address must end with a database name",
                    "Use SERVICE:PORT/DATABASE, such as \"db:27017/shop\". Write options as keys, such as writeConcern: majority.");
        }
        if (path.equals("local")) {
            throw new Problem("MongoDB does not replicate the database 'local'", "Use another database.");
        }
        if (client.has(JOURNAL) && !client.has(WRITE_CONCERN)) {
            throw client.problem(
                    JOURNAL, "'journal' alone could replace the server's default write concern", "Add 'writeConcern'.");
        }
        ClientKeys.requireLogin(client, AUTH_SOURCE);
        if (client.get(DIRECT_CONNECTION) && client.has(READ_PREFERENCE)) {
            throw client.problem(
                    READ_PREFERENCE, "'readPreference' has no effect with 'directConnection'", "Remove one of them.");
        }
        if (client.find(READ_CONCERN).filter(ReadConcern.LINEARIZABLE::equals).isPresent()
                && client.get(READ_PREFERENCE).isSecondaryOk()) {
            throw client.problem(
                    READ_PREFERENCE, "only the primary serves linearizable reads", "Remove 'readPreference'.");
        }
    }

    private static boolean isDatabase(String name) {
        return name.matches("[\\w-]{1,63}");
    }

    private static WriteConcern writeConcern(Yaml value) {
        var text = value.text();
        if (text.equals("majority")) {
            return WriteConcern.MAJORITY;
        }
        if (!text.matches("[1-9]\\d?") || Integer.parseInt(text) > MAX_MEMBERS) {
            throw value.problem(
                    "invalid write concern '" + text + "'",
                    "Use majority, or a number from 1 to " + MAX_MEMBERS + ". With 0, no write would be acknowledged.");
        }
        return new WriteConcern(Integer.parseInt(text));
    }

    @Override
    public CustomEndpoint endpoint(EndpointSpec client) {
        var deployment = new MongoDeployment(client);
        return new MongoEndpoint(deployment, new ClientStarts(deployment::start, Timekeeper.system()));
    }

    @Override
    public Optional<String> advice(String error, boolean tls) {
        return ClientAdvice.when(error, "Authentication ?[fF]ailed", "check 'secret', 'username' and 'authSource'")
                .or(() -> ClientAdvice.when(error, "requires authentication", "set 'secret' for this client"))
                .or(() -> ClientAdvice.when(
                        error, "not authorized", "check the database name, and that the user has readWrite on it"))
                .or(() -> ClientAdvice.when(error, "REPLICA_SET_GHOST", "the replica set may not be initiated"))
                .or(() -> ClientAdvice.when(
                        error, "localhost:", "if the only member advertises localhost, set directConnection: true"))
                .or(() -> tls
                        ? Optional.empty()
                        : ClientAdvice.when(error, "Prematurely reached end", ClientAdvice.USE_TLS))
                .or(() -> ClientAdvice.aboutTls(error, tls));
    }

    @Override
    public Optional<ClientDraft> draft(ServicePort port) {
        return port.named("27017|mongo(db|d|s)?") && !port.named("metrics|exporter|express|9216")
                ? Optional.of(port.withTlsIfNeeded(client(port)))
                : Optional.empty();
    }

    private ClientDraft client(ServicePort port) {
        if (port.containersMention("--shardsvr")
                || port.containersMention("--configsvr")
                || DraftLogin.name(port.variable("MONGODB_SHARDING_MODE", "MONGODB_REPLICA_SET_MODE"))
                        .filter(mode -> mode.matches("shardsvr|configsvr|arbiter"))
                        .isPresent()) {
            return GREETING.draft(port.address(), "it is an internal member")
                    .blockedBy("applications do not connect to this member");
        }
        var database = DraftLogin.name(port.variable("MONGO(DB)?_(INITDB_)?DATABASE"));
        var draft = ClientDraft.of(this, port.address() + "/" + database.orElse("chaos"));
        var authenticates = port.variable("MONGO.*PASSWORD.*").isPresent()
                || port.containersMention("--auth")
                || port.containersMention("--keyFile");
        return database.flatMap(name -> DraftLogin.ofUser(port, "MONGODB_USERNAME", "MONGODB_PASSWORD")
                        .map(login -> login.addTo(draft).with(AUTH_SOURCE.name(), name)))
                .or(() -> DraftLogin.ofRoot(port, ROOT + "USER(NAME)?", ROOT + "PASSWORD")
                        .map(login -> login.addTo(draft)))
                .orElseGet(() -> authenticates
                        ? GREETING.draft(port.address(), TcpGreeting.NO_SECRET)
                        : draft.guessed("the server needs no login"));
    }
}
