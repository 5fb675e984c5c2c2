package aeterna.chaos.plan;

import java.nio.file.Path;
import java.util.Map;
import java.util.Set;

/**
 * Where a version's images come from. Each is identified by its key in {@link StackPlan#ensureImages}.
 *
 * @param built the directory from which the run builds it
 * @param named the reference that an option gives it
 * @param external those that the user says are built elsewhere
 */
public record ImageOrigins(Map<String, Path> built, Map<String, String> named, Set<String> external) {}
