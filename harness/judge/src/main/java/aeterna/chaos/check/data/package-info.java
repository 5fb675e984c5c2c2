/** Checks for lost writes and inconsistent reads. */
package aeterna.chaos.check.data;
