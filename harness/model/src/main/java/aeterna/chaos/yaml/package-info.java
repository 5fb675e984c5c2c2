/** Reads user-written YAML with line numbers, so that each error gives the problem, its location and a fix. */
package aeterna.chaos.yaml;
