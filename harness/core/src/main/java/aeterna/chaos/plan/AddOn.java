package aeterna.chaos.plan;

import java.util.Set;

/** A part of the cluster whose image is built only for a stack that may use it. */
public enum AddOn {
    /** The volume provisioner. */
    STORAGE("local-path"),
    /** The resource metrics API, which a HorizontalPodAutoscaler needs. */
    METRICS("metrics-server");

    public static final Set<AddOn> ALL = Set.of(values());

    private final String recipe;

    AddOn(String recipe) {
        this.recipe = recipe;
    }

    public String recipe() {
        return recipe;
    }

    /** Its file in {@code kind-config/addons}. */
    public String manifest() {
        return recipe + ".yaml";
    }
}
