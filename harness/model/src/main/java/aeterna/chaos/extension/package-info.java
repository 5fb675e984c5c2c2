/** What the descriptors of faults, client protocols and promises share: typed YAML keys, their values, and the loader. */
package aeterna.chaos.extension;
