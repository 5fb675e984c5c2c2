/** Connects custom stacks to the harness: their images, fault targets and experiments. */
package aeterna.chaos.custom.plan;
