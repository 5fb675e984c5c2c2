/** Loads a stack's images on the nodes before it is deployed. */
@API(status = INTERNAL)
package aeterna.chaos.stack.images;

import static org.apiguardian.api.API.Status.INTERNAL;

import org.apiguardian.api.API;
