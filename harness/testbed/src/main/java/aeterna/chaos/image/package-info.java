/**
 * Provides container images: reads recipes, pulls upstream images when they are reachable, and otherwise builds and caches
 * substitutes.
 */
package aeterna.chaos.image;
