package aeterna.chaos.junit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import aeterna.chaos.fakes.FakeCluster;
import aeterna.chaos.fakes.FakeMachines;
import aeterna.chaos.fakes.FakePrograms;
import aeterna.chaos.fakes.FakeTime;
import aeterna.chaos.model.PortMapping;
import aeterna.chaos.model.Problem;
import aeterna.chaos.plan.BuiltInStack;
import aeterna.chaos.stack.Component;
import aeterna.chaos.stackfile.CustomPorts;
import java.io.IOException;
import java.net.URL;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.Enumeration;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import org.apache.commons.io.FileUtils;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A project that depends on the core alone. */
class WithoutBuiltInStackTest {
    private final ClassLoader original = Thread.currentThread().getContextClassLoader();
    private final Properties properties = new Properties();

    @TempDir
    private Path home;

    @BeforeEach
    void hideTheBuiltInStackAndItsFiles() throws IOException {
        for (var name : List.of("kind-config", "images")) {
            FileUtils.copyDirectory(Path.of(name).toFile(), home.resolve(name).toFile());
        }
        properties.setProperty("chaos.home", home.toString());
        Thread.currentThread().setContextClassLoader(new ClassLoader(original) {
            @Override
            public Enumeration<URL> getResources(String name) throws IOException {
                return name.endsWith(BuiltInStack.class.getName())
                        ? Collections.emptyEnumeration()
                        : super.getResources(name);
            }
        });
    }

    @AfterEach
    void restore() {
        Thread.currentThread().setContextClassLoader(original);
    }

    @Test
    void aRunWithoutAStackFileNamesTheProperty() {
        assertThatThrownBy(() -> RunProperties.request(properties, List.of()))
                .isInstanceOfSatisfying(
                        Problem.class, problem -> assertThat(problem.remedy()).contains("-Dchaos.stack=FILE"));
    }

    @Test
    void aCustomStackIsPlanned() throws IOException {
        var file = Files.writeString(home.resolve("stack.yaml"), """
            stack: shop
            clients: {web: {tcp: "web:80"}}
            promises: {recoveryTime: 30s, redundancyTime: 3m}
            """);
        properties.setProperty("chaos.stack", file.toString());

        var request = RunProperties.request(properties, List.of());
        var plan = request.harness(new FakePrograms(), Map.of()).plan(request.stack());
        plan.validate();
        var stack = plan.deployedOn(new FakeCluster().on(new FakeMachines("node-1")), new FakeTime());

        assertThat(stack.components()).extracting(Component::id).containsExactly("shop");
        assertThat(request.testbed().topology().ports())
                .extracting(PortMapping::containerPort)
                .containsAll(CustomPorts.all());
        assertThat(Catalogue.onClassPath().names().all()).isEmpty();
    }
}
