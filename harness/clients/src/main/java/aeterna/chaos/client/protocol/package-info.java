/** Finds the built-in protocols and those of extensions. */
@API(status = INTERNAL)
package aeterna.chaos.client.protocol;

import static org.apiguardian.api.API.Status.INTERNAL;

import org.apiguardian.api.API;
