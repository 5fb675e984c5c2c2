package aeterna.chaos.stack;

import java.util.List;
import java.util.function.Function;

/**
 * The static definition of a component.
 *
 * @param id such as {@code postgres}; its manifests are in the directory {@code stack/<id>/}
 * @param images those its pods run, by their names under {@code images/}; the first one's flavour is the component's
 * @param keepsImages true when its images are also needed with the upstream flavour
 * @param nodePorts where its Services are reached on every node; a testbed publishes them on 127.0.0.1
 * @param needs the ids of the components without which it cannot work
 * @param onRequest true when only a profile that names it has it deployed
 * @param factory the component's factory
 */
public record ComponentSpec(
        String id,
        List<String> images,
        boolean keepsImages,
        List<Integer> nodePorts,
        List<String> needs,
        boolean onRequest,
        Function<StackContext, ? extends Component> factory) {
    public ComponentSpec {
        images = List.copyOf(images);
        nodePorts = List.copyOf(nodePorts);
        needs = List.copyOf(needs);
    }

    public static ComponentSpec of(String id, Function<StackContext, ? extends Component> factory, String... images) {
        return new ComponentSpec(id, List.of(images), false, List.of(), List.of(), false, factory);
    }

    public ComponentSpec nodePorts(Integer... ports) {
        return new ComponentSpec(id, images, keepsImages, List.of(ports), needs, onRequest, factory);
    }

    public ComponentSpec needs(String... ids) {
        return new ComponentSpec(id, images, keepsImages, nodePorts, List.of(ids), onRequest, factory);
    }

    public ComponentSpec keepingImages() {
        return new ComponentSpec(id, images, true, nodePorts, needs, onRequest, factory);
    }

    /** The same, deployed only by profiles that name it under {@code components}. */
    public ComponentSpec deployedOnRequest() {
        return new ComponentSpec(id, images, keepsImages, nodePorts, needs, true, factory);
    }
}
