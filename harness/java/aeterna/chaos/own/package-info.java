/**
 * Custom stacks: parses {@code stack.yaml}, deploys or finds the stack that it describes, and connects clients to its Services. It also
 * generates the file from manifests for {@code ./chaos init}.
 */
package aeterna.chaos.own;
