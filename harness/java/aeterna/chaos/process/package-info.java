/** Starts external programs, captures their output and stops them. */
package aeterna.chaos.process;
