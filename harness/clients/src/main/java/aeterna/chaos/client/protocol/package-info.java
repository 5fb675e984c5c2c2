/** Finds the built-in protocols and those of extensions. */
package aeterna.chaos.client.protocol;
