/** Finds isolation anomalies in transactions. The definitions are Adya's, and the inference from appended lists is Elle's. */
package aeterna.chaos.consistency.transaction;
