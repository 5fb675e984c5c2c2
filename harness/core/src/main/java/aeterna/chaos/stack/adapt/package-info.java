/** Adapts a testbed to manifests that were written for production. The manifests themselves are never changed. */
package aeterna.chaos.stack.adapt;
