/** The watcher, a separate process that rolls faults back if the harness dies. */
package aeterna.chaos.wiring.watcher;
