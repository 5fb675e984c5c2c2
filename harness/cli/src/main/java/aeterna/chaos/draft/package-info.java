/** Drafts a stack file from manifests, for {@code chaos init}. */
@API(status = INTERNAL)
package aeterna.chaos.draft;

import static org.apiguardian.api.API.Status.INTERNAL;

import org.apiguardian.api.API;
