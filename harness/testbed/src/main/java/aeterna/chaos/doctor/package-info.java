/** Checks that the host meets the harness's requirements, and installs missing software on Debian. */
package aeterna.chaos.doctor;
