/** Reads the archives in which Docker exports images. */
package aeterna.chaos.archive;
