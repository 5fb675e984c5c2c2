/** The promises: their descriptors, and the checkers that judge a history. Checkers use no I/O and no clock. */
package aeterna.chaos.check;
