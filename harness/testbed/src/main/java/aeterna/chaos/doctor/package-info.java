/** Checks that the host meets the harness's requirements, and installs missing software on Debian. */
@API(status = INTERNAL)
package aeterna.chaos.doctor;

import static org.apiguardian.api.API.Status.INTERNAL;

import org.apiguardian.api.API;
