package aeterna.chaos.manifest.gitops;

import aeterna.chaos.manifest.ChartCapabilities;
import aeterna.chaos.manifest.HelmHooks;
import aeterna.chaos.manifest.HelmTemplate;
import aeterna.chaos.manifest.KubeObjects;
import aeterna.chaos.manifest.RemoteChart;
import aeterna.chaos.model.Problem;
import aeterna.chaos.process.Programs;
import aeterna.chaos.yaml.Yaml;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A step in the deployment of a GitOps source: either objects to apply, or a chart that Helm installs.
 *
 * @param place the name of the object that asks for it
 * @param namespace that of the objects that name none
 * @param rules how its controller updates and deletes it
 * @param awaited whether it must be ready before the next part starts
 * @param last whether it ends a wave or its source, after which every part so far must be ready
 */
public record GitOpsPart(
        Yaml place,
        Optional<String> namespace,
        List<Yaml> objects,
        Optional<NamedChart> chart,
        SyncRules rules,
        boolean awaited,
        boolean last) {

    GitOpsPart asLast() {
        return new GitOpsPart(place, namespace, objects, chart, rules, true, true);
    }

    /**
     * A chart with its values.
     *
     * @param path its directory, unless it is remote
     * @param options further options of Helm
     * @param waits whether its hooks wait for its workloads
     * @param upgrade what replaces those options in an upgrade
     */
    public record NamedChart(
            Path path,
            Optional<RemoteChart> remote,
            String release,
            List<Path> values,
            List<String> options,
            boolean waits,
            UpgradeSettings upgrade) {

        /** A chart whose upgrade has no settings of its own. */
        NamedChart(Path path, Optional<RemoteChart> remote, String release, List<Path> values, List<String> options) {
            this(path, remote, release, values, options, false, UpgradeSettings.plain(options, List.of()));
        }

        /** The name in the chart's metadata. */
        public String name() {
            var metadata = path.resolve("Chart.yaml");
            return remote.map(RemoteChart::name)
                    .orElseGet(() -> Files.isRegularFile(metadata)
                            ? Yaml.read(metadata).get("name").text()
                            : release);
        }

        static List<String> set(String key, String value, boolean asString) {
            return List.of(asString ? "--set-string" : "--set", key + "=" + value);
        }

        static String withEscapedCommas(String value) {
            return value.replaceAll("(?<!\\\\),", "\\\\,");
        }

        /** The flags of those fields that are true. */
        static List<String> flags(Yaml settings, Map<String, String> byField) {
            var fields = byField.keySet().stream().filter(settings::isTrue).sorted();
            return new ArrayList<>(fields.map(byField::get).toList());
        }

        /** The objects that an installation creates. Their errors point to the given place. */
        public List<Yaml> render(Programs programs, String namespace, ChartCapabilities capabilities, Yaml place) {
            return template(programs, namespace, capabilities, place)
                    .filter(HelmHooks::isInstalled)
                    .toList();
        }

        /** Helm with this chart's release and values. */
        public HelmTemplate helm(Programs programs, String namespace, ChartCapabilities capabilities) {
            var all = Stream.concat(HelmTemplate.values(values, List.of()).stream(), options.stream());
            return new HelmTemplate(programs, release, namespace, all.toList(), capabilities);
        }

        Stream<Yaml> template(Programs programs, String namespace, ChartCapabilities capabilities, Yaml place) {
            var helm = helm(programs, namespace, capabilities);
            try {
                var text = remote.map(helm::render).orElseGet(() -> helm.render(path));
                return KubeObjects.flatten(place.parseGenerated(text)).stream().filter(Yaml::isMapping);
            } catch (Problem failed) {
                throw place.problem(failed.getMessage(), failed.remedy());
            }
        }
    }
}
