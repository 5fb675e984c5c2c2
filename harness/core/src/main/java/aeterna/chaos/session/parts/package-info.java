/** The parts of a running session: progress, observers, recorded conditions and signal handling. */
package aeterna.chaos.session.parts;
