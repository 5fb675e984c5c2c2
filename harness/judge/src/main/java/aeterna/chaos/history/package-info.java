/** Stores the histories of a run in one append-only file, and reads them back for reports. */
package aeterna.chaos.history;
