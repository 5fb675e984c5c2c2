package aeterna.chaos.manifest.gitops;

import aeterna.chaos.manifest.ChartCapabilities;
import aeterna.chaos.manifest.HelmHooks;
import aeterna.chaos.manifest.HelmTemplate;
import aeterna.chaos.manifest.KubeObjects;
import aeterna.chaos.manifest.RemoteChart;
import aeterna.chaos.model.Problem;
import aeterna.chaos.process.Programs;
import aeterna.chaos.yaml.Yaml;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * A step in the deployment of a GitOps source: either objects to apply, or a chart that Helm installs.
 *
 * @param place the name of the object that asks for it
 * @param namespace that of the objects that name none
 * @param awaited whether it must be ready before the next part starts
 * @param last whether it ends its source, all of which must then be ready
 */
public record GitOpsPart(
        Yaml place,
        Optional<String> namespace,
        List<Yaml> objects,
        Optional<NamedChart> chart,
        boolean awaited,
        boolean last) {

    GitOpsPart asLast() {
        return new GitOpsPart(place, namespace, objects, chart, true, true);
    }

    /**
     * A chart with its values.
     *
     * @param path its directory, unless it is remote
     * @param waits whether its hooks wait for its workloads
     */
    public record NamedChart(
            Path path,
            Optional<RemoteChart> remote,
            String release,
            List<Path> values,
            List<String> set,
            boolean waits) {
        /** The objects that an installation creates. Their errors point to the given place. */
        public List<Yaml> render(Programs programs, String namespace, ChartCapabilities capabilities, Yaml place) {
            var helm = new HelmTemplate(programs, release, namespace, HelmTemplate.values(values, set), capabilities);
            try {
                return KubeObjects.flatten(
                                place.parseGenerated(remote.map(helm::render).orElseGet(() -> helm.render(path))))
                        .stream()
                        .filter(object -> object.isMapping() && HelmHooks.isInstalled(object))
                        .toList();
            } catch (Problem failed) {
                throw place.problem(failed.getMessage(), failed.remedy());
            }
        }
    }
}
