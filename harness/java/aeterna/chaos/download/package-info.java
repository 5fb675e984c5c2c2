/** HTTP proxy selection: downloads follow the host's proxy variables, and connections to the testbed bypass them. */
package aeterna.chaos.download;
