package aeterna.chaos.draft;

import static org.assertj.core.api.Assertions.assertThat;

import aeterna.chaos.stackfile.StackFile;
import aeterna.chaos.stackfile.StackSchemaTest;
import aeterna.chaos.yaml.Yaml;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.stream.Collectors;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DatabaseDraftTest {
    /** A variable without a value comes from a Secret. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        3306  | 1 | MYSQL_ROOT_PASSWORD                                                 | mysql   | createDatabase: true
        3306  | 1 | MYSQL_ROOT_PASSWORD MYSQL_USER=app MYSQL_PASSWORD MYSQL_DATABASE=a  | mysql   | passwordKey: MYSQL_PASSWORD
        3306  | 3 | MARIADB_ROOT_PASSWORD MARIADB_GALERA_CLUSTER_NAME=g                 | mysql   | username: root
        3306  | 3 | MARIADB_ROOT_PASSWORD                                               | tcp     | replica
        3306  | 1 | MARIADB_ROOT_PASSWORD MARIADB_REPLICATION_MODE=slave                | tcp     | replica
        3306  | 1 | MYSQL_ROOT_PASSWORD=literal                                         | mysql   | credentialsFrom
        27017 | 3 | TZ=UTC                                                              | mongodb | needs no login
        27017 | 3 | MONGO_INITDB_ROOT_USERNAME MONGO_INITDB_ROOT_PASSWORD               | mongodb | usernameKey: MONGO_INITDB
        27017 | 1 | MONGODB_USERNAME=app MONGODB_PASSWORD MONGODB_DATABASE=shop         | mongodb | authSource: shop
        27017 | 1 | MONGODB_ROOT_PASSWORD=literal                                       | mongodb | credentialsFrom
        27017 | 3 | MONGODB_ROOT_PASSWORD MONGODB_SHARDING_MODE=shardsvr                | tcp     | do not connect
        """)
    void theClientFollowsFromTheImagesVariables(int port, int replicas, String variables, String protocol, String text)
            throws IOException {
        var environment = Arrays.stream(variables.split(" "))
                .map(variable -> variable.contains("=")
                        ? "{name: " + variable.replace("=", ", value: ") + "}"
                        : "{name: %s, valueFrom: {secretKeyRef: {name: login, key: %s}}}".formatted(variable, variable))
                .collect(Collectors.joining(", "));

        assertDraft(protocol, text, """
            {kind: Service, metadata: {name: db}, spec: {selector: {app: db}, ports: [{port: %d}]}}
            ---
            kind: StatefulSet
            metadata: {name: db}
            spec: {replicas: %d, template: {metadata: {labels: {app: db}}, spec: {containers: [{env: [%s]}]}}}
            """.formatted(port, replicas, environment));
    }

    @ParameterizedTest
    @CsvSource({"readWrite, mongodb, db-svc:27017/shop", "read, tcp, no Secret"})
    void anOperatorsUserMustBeAllowedToWrite(String role, String protocol, String text) throws IOException {
        assertDraft(protocol, text, """
            apiVersion: mongodbcommunity.mongodb.com/v1
            kind: MongoDBCommunity
            metadata: {name: db}
            spec: {users: [{name: app, passwordSecretRef: {name: login}, roles: [{name: %s, db: shop}]}]}
            """.formatted(role));
    }

    private static void assertDraft(String protocol, String text, String manifests) throws IOException {
        var draft = StackDraftTest.text(manifests);

        assertThat(draft).contains(text);
        assertThat(StackSchemaTest.violations(draft)).isEmpty();
        assertThat(StackFile.read(Yaml.parse("stack.yaml", draft), Path.of(".")).clients())
                .extracting(client -> client.protocol().name())
                .containsExactly(protocol);
    }
}
