package aeterna.chaos.custom.plan;

import static org.assertj.core.api.Assertions.assertThat;

import aeterna.chaos.client.CacheEndpoint;
import aeterna.chaos.model.Promise;
import aeterna.chaos.run.Experiment;
import aeterna.chaos.stackfile.StackFile;
import aeterna.chaos.yaml.Yaml;
import java.nio.file.Path;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SafetyWorkloadsTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            noDataLoss: [db, own]                          | [noRevertedWrites.db] | [db]
            noDataLoss: [db, own], noRevertedWrites: [own] | []                    | [own]
            noDataLoss: [db], noRevertedWrites: []         | []                    | []
            linearizable: [db]                             | []                    | []
            """)
    void onlyAPromiseOfDurabilityImpliesOverwrites(String promises, String added, String covered) {
        var file = StackFile.read(Yaml.parse("shop.yaml", """
                stack: shop
                clients:
                  db: {postgres: "db:5432/shop", secret: db}
                  cache: {redis: "cache:6379"}
                  own: {image: busybox, command: cat}
                promises: {recoveryTime: 30s, redundancyTime: 3m, %s}
                """.formatted(promises)), Path.of("."));
        var workloads = new SafetyWorkloads(file, file.objectives().consistency());

        var experiment = workloads.addTo(Experiment.that("it holds"), name -> new CacheEndpoint(name, "127.0.0.1:1"));

        assertThat(experiment.promises()).map(Promise::id).hasToString(added);
        assertThat(workloads.coverage())
                .hasSize(3)
                .filteredOn(line -> line.endsWith("overwrites and deletes"))
                .map(line -> line.split("[ :]", -1)[2])
                .hasToString(covered);
    }
}
