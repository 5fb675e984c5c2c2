/**
 * The scenario catalogue for Aeterna's stack, with one class per hypothesis. Numbers such as 3.5 refer to Aeterna's
 * high-availability (HA) requirements, which {@code docs/promises.md} lists.
 */
package aeterna.chaos.scenarios;
