package aeterna.chaos.driver.mongodb;

import aeterna.chaos.client.ClientOperation;
import aeterna.chaos.client.ClientSession;
import aeterna.chaos.client.CustomEndpoint;
import aeterna.chaos.client.KeyLookup;
import aeterna.chaos.client.RegisterStore;
import aeterna.chaos.client.Reply;
import aeterna.chaos.client.redis.ClientStarts;
import aeterna.chaos.model.Op;
import com.mongodb.MongoException;
import com.mongodb.ReadConcern;
import com.mongodb.ReadPreference;
import com.mongodb.client.MongoCollection;
import com.mongodb.client.MongoDatabase;
import com.mongodb.client.model.Filters;
import com.mongodb.client.model.Sorts;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import org.bson.Document;
import org.bson.conversions.Bson;

/** A MongoDB endpoint. A write inserts a document whose {@code _id} is the key. */
final class MongoEndpoint implements CustomEndpoint {
    /** Fits into one response. A cursor would not do, because behind a Service its next batch may reach another mongos. */
    static final int PAGE = 5000;

    private static final String COLLECTION = "chaos_write";
    private static final String ID = "_id";
    private static final Duration LISTING = Duration.ofSeconds(20);

    private final MongoDeployment deployment;
    private final ClientStarts starts;

    /** Whether the collection was missing before the first proof, which precedes all other writes. */
    private Optional<Boolean> createsCollection = Optional.empty();

    MongoEndpoint(MongoDeployment deployment, ClientStarts starts) {
        this.starts = starts;
        this.deployment = deployment;
    }

    @Override
    public Reply prove(String written, String neverWritten) {
        try {
            lookForCollection();
        } catch (MongoException failed) {
            return Reply.fail(failed.getMessage());
        }
        return CustomEndpoint.super.prove(written, neverWritten);
    }

    private synchronized void lookForCollection() {
        if (createsCollection.isEmpty()) {
            // With authorizedCollections, a role on the collection alone is enough.
            createsCollection = Optional.of(ask(
                    deployment,
                    timeout(),
                    database -> database.listCollectionNames()
                                    .authorizedCollections(true)
                                    .filter(Filters.eq("name", COLLECTION))
                                    .first()
                            == null));
        }
    }

    @Override
    public ClientSession open(Op.Connection connection) {
        var session = new MongoSession(deployment.open(connection));
        return deployment.followsTopology() ? starts.before(connection, session) : session;
    }

    @Override
    public Map<String, Integer> storedKeys(String prefix) {
        return ask(deployment, database -> {
            var keys = new TreeMap<String, Integer>();
            var end = Filters.lt(ID, prefix + Character.toString(Character.MAX_CODE_POINT));
            var start = Filters.gte(ID, prefix);
            while (true) {
                var range = Filters.and(start, end);
                var page = MongoRequests.readCurrent(database.getCollection(COLLECTION), writes -> page(writes, range));
                page.forEach(key -> keys.merge(key, 1, Integer::sum));
                if (page.size() < PAGE) {
                    return keys;
                }
                start = Filters.gt(ID, page.get(PAGE - 1));
            }
        });
    }

    /** Empty for a client that reads only from the primary, because it never sees what a secondary lacks. */
    @Override
    public Optional<KeyLookup> lookup() {
        return deployment.readsFromSecondaries() ? Optional.of(this::findOnMember) : Optional.empty();
    }

    private Map<String, Boolean> findOnMember(List<String> keys) {
        return ask(deployment.member(deployment.address()), database -> {
            var answers = new HashMap<String, Boolean>();
            keys.forEach(key -> answers.put(key, false));
            var writes = database.getCollection(COLLECTION).withReadConcern(ReadConcern.LOCAL);
            for (var from = 0; from < keys.size(); from += PAGE) {
                page(writes, Filters.in(ID, keys.subList(from, Math.min(keys.size(), from + PAGE))))
                        .forEach(key -> answers.put(key, true));
            }
            return answers;
        });
    }

    private static List<String> page(MongoCollection<Document> writes, Bson filter) {
        return writes.find(filter)
                .sort(Sorts.ascending(ID))
                .limit(PAGE)
                .batchSize(PAGE + 1)
                .map(document -> document.getString(ID))
                .into(new ArrayList<>());
    }

    @Override
    public Optional<RegisterStore> registers() {
        return Optional.of(new MongoRegisters(deployment));
    }

    @Override
    public void deleteAll() {
        ask(deployment, database -> {
            // Dropping the collections would undo their sharding.
            database.getCollection(COLLECTION).deleteMany(Filters.empty());
            return database.getCollection(MongoRegisters.COLLECTION).deleteMany(Filters.empty());
        });
    }

    /** A collection that existed before is only emptied: its owner may have sharded it. */
    @Override
    public synchronized void removeTestData() {
        deleteAll();
        if (createsCollection.orElse(false)) {
            ask(deployment, database -> {
                database.getCollection(COLLECTION).drop();
                return true;
            });
        }
    }

    private static <T> T ask(MongoDeployment servers, Function<MongoDatabase, T> request) {
        return ask(servers, LISTING, request);
    }

    private static <T> T ask(MongoDeployment servers, Duration within, Function<MongoDatabase, T> request) {
        try (var requests = servers.openBriefly()) {
            return requests.send(within, request, failed -> {
                throw new MongoException(failed.error());
            });
        }
    }

    @Override
    public Reply ping() {
        try (var requests = deployment.openBriefly()) {
            return requests.send(
                    timeout(),
                    database -> {
                        // "hello" alone would succeed without a login.
                        find(database, "");
                        return Reply.ok(leader(database), 0);
                    },
                    Reply::ofRead);
        }
    }

    /** Only members of a replica set name a primary. Elsewhere a query plan names its host, and needs no administrator's role. */
    private static String leader(MongoDatabase database) {
        var hello = database.runCommand(new Document("hello", 1), ReadPreference.primaryPreferred());
        var primary = hello.get("primary", "");
        if (hello.containsKey("setName") && !primary.matches("(localhost|127\\.0\\.0\\.1):\\d+")) {
            return primary;
        }
        var plan = database.runCommand(new Document(
                        "explain", new Document("find", COLLECTION).append("filter", new Document(ID, "")))
                .append("verbosity", "queryPlanner"));
        var servers = plan.getEmbedded(List.of("queryPlanner", "winningPlan"), new Document())
                .getList("shards", Document.class, "isdbgrid".equals(hello.get("msg")) ? List.of() : List.of(plan));
        return servers.isEmpty() ? "" : servers.get(0).getEmbedded(List.of("serverInfo", "host"), "");
    }

    private static Reply find(MongoDatabase database, String key) {
        var document = database.getCollection(COLLECTION).find(Filters.eq(key)).first();
        return Reply.ok("", 0).withValue(key, document == null ? null : String.valueOf(document.get(ID)));
    }

    private static Reply insert(MongoDatabase database, String key) {
        database.getCollection(COLLECTION).insertOne(new Document(ID, key));
        return Reply.ok("", 0);
    }

    @Override
    public Duration timeout() {
        return deployment.timeout();
    }

    @Override
    public String describe(ClientOperation operation) {
        return operation == ClientOperation.WRITE ? "insert" : "find";
    }

    private record MongoSession(MongoRequests requests) implements ClientSession {
        @Override
        public Reply write(String key, Duration within) {
            return requests.send(within, database -> insert(database, key), Function.identity());
        }

        @Override
        public Reply read(Duration within) {
            return readKey("", within);
        }

        @Override
        public Reply readKey(String key, Duration within) {
            return requests.send(within, database -> find(database, key), Reply::ofRead);
        }

        @Override
        public void close() {
            requests.close();
        }
    }
}
