/** Keeps the released name of {@code OwnStack}, which belongs to {@code custom}. */
package aeterna.chaos.own;
