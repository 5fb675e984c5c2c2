/** Append-only JSON Lines files that remain readable if a write is cut off at any byte. */
package aeterna.chaos.jsonl;
