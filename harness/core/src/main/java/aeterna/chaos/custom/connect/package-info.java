/** Connects a custom stack's clients to its Services, through node ports or from pods. */
package aeterna.chaos.custom.connect;
