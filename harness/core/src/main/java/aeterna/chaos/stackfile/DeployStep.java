package aeterna.chaos.stackfile;

import aeterna.chaos.manifest.SourceFormat;
import aeterna.chaos.manifest.gitops.GitOpsPart;
import aeterna.chaos.yaml.Yaml;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;

/** An entry of a {@code deploy} list. An empty {@code timeout} stands for the value of {@code --steady-within}. */
public sealed interface DeployStep {
    /** The position of its path, URL or command in the stack file. */
    Yaml place();

    Optional<Duration> timeout();

    /**
     * Manifests to apply.
     *
     * @param source empty if the text of {@code place} is the URL of manifests
     * @param namespace the namespace of objects that name none; empty for the stack's
     * @param release the name of a chart's release; empty for the stack's name
     * @param waitFor the condition that must be true, by {@code Kind/name}
     * @param helmWaits whether Helm gets {@code --wait}
     * @param part present if a GitOps source names these manifests; {@code source} is then empty unless Helm installs them
     */
    record ApplyStep(
            Yaml place,
            Optional<ManifestSource> source,
            Optional<String> namespace,
            Optional<String> release,
            Map<String, Yaml> waitFor,
            boolean helmWaits,
            Optional<Duration> timeout,
            Optional<GitOpsPart> part)
            implements DeployStep {
        public ApplyStep(Yaml place, Optional<ManifestSource> source) {
            this(
                    place,
                    source,
                    Optional.empty(),
                    Optional.empty(),
                    Map.of(),
                    false,
                    Optional.empty(),
                    Optional.empty());
        }

        public boolean isChart() {
            return source.filter(found -> found.kind() == SourceFormat.HELM).isPresent();
        }
    }

    /** Manifests with objects of Flux or Argo CD, whose paths start at {@code root}. */
    record GitOpsStep(
            Yaml place,
            Path path,
            Path root,
            Map<String, String> variables,
            Map<String, Yaml> waitFor,
            Optional<Duration> timeout)
            implements DeployStep {}

    /**
     * A shell command, the text of {@code place}, that runs on this machine in the given directory.
     *
     * @param once whether it sets the stack up, as opposed to running for each release; empty if the stack file does not say
     */
    record CommandStep(Yaml place, Path directory, Optional<Boolean> once, Optional<Duration> timeout)
            implements DeployStep {}
}
