package aeterna.chaos.custom.deploy;

import aeterna.chaos.manifest.RemoteManifests;
import aeterna.chaos.process.Programs;
import aeterna.chaos.stack.StackSettings;
import aeterna.chaos.stack.StartupScope;
import aeterna.chaos.stackfile.StackFile;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** The commands and Jobs that load old data into the reference. */
public record Seed(String namespace, CustomManifests entries, Duration patience) {
    /** Reads or renders the key {@code seed}; empty if the file has none. */
    public static Optional<Seed> of(StackFile file, Programs programs) {
        var renderer = new SourceRenderer(file.name(), file.namespace(), programs, RemoteManifests::download);
        return file.oldData()
                .seed()
                .map(renderer::render)
                .map(entries ->
                        new Seed(file.namespace(), entries, file.promises().redundancyTime()));
    }

    /**
     * Returns when every entry is complete.
     *
     * @param images the reference's builds, by their names in the manifests
     */
    public void load(StackSettings settings, Map<String, String> images) {
        settings.testbed().requireDisposable();
        var version = new DeployedVersion(namespace, entries.withImages(images), true);
        var waits = new ChangeWaits(settings, new StartupScope(List.of(namespace), Set.of(), false), patience);
        var noneStale = new StaleObjects(settings.testbed(), version, version);
        for (var step : entries.steps()) {
            if (step instanceof SetupCommand command) {
                command.run(settings.testbed(), namespace, ChangeWaits.limit(command), line -> {});
            } else if (step instanceof RenderedSource source) {
                source.createNamespace(waits.cluster());
                new SourceSync(waits, version, version, source, noneStale).apply();
                waits.untilReady(source);
            }
        }
    }
}
