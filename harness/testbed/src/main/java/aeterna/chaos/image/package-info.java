/**
 * Provides container images: reads recipes, pulls upstream images when they are reachable, and otherwise builds and caches
 * substitutes.
 */
@API(status = INTERNAL)
package aeterna.chaos.image;

import static org.apiguardian.api.API.Status.INTERNAL;

import org.apiguardian.api.API;
