/** Renders, checks and installs the manifests of a custom stack. */
package aeterna.chaos.custom.deploy;
