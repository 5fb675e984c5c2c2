package aeterna.chaos.stackfile;

import aeterna.chaos.extension.ValueType;
import aeterna.chaos.fault.spec.FaultSpec;
import aeterna.chaos.stackfile.DeployStep.ApplyStep;
import aeterna.chaos.yaml.Yaml;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * What must be rendered or loaded before a fault can change the stack.
 *
 * @param directory that of the file which declares it
 * @param images those that it names outside manifests
 */
public record ChangeSpec(
        FaultSpec fault, Yaml place, Path directory, Optional<ApplyStep> manifests, List<String> images) {
    /** @param settings the validated mapping under the fault's name */
    static ChangeSpec read(FaultSpec fault, Yaml settings) {
        var directory = Path.of(settings.file()).toAbsolutePath().getParent();
        var manifests = settings.at("manifests")
                .or(() -> settings.at("helm").map(chart -> settings))
                .map(entry -> (ApplyStep)
                        new DeploySection(directory).read(entry).steps().get(0));
        var images = settings.at("image")
                .or(() -> settings.at("images"))
                .map(ValueType.listOf(ValueType.text())::read)
                .orElse(List.of());
        var change = new ChangeSpec(fault, settings, directory, manifests, images);
        if (change.isChart() && settings.has("manifests")) {
            throw settings.get("manifests").problem("this is a Helm chart", "Use the fault upgrade-chart.");
        }
        return change;
    }

    public boolean isChart() {
        return manifests.filter(ApplyStep::isChart).isPresent();
    }
}
