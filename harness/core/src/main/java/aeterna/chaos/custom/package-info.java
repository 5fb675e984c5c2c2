/** Deploys the custom stack of a stack file, connects its clients and plans its faults. */
package aeterna.chaos.custom;
