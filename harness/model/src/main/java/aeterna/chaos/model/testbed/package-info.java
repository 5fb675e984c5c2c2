/** Describes a testbed: its machines, images, timers and capabilities. */
package aeterna.chaos.model.testbed;
