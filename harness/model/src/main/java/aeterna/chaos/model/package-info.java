/** The project's basic records and interfaces. They do no I/O and depend on no other package of the project. */
package aeterna.chaos.model;
