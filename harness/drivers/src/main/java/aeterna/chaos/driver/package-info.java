/** Protocols that need a vendor's driver. They are outside the core, so that a project without them does not download the drivers. */
@API(status = INTERNAL)
package aeterna.chaos.driver;

import static org.apiguardian.api.API.Status.INTERNAL;

import org.apiguardian.api.API;
