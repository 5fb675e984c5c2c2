/** Clients for the components that only Aeterna has: its API, OPAL and Qdrant. Internal. */
@API(status = INTERNAL)
package aeterna.chaos.aeterna.client;

import static org.apiguardian.api.API.Status.INTERNAL;

import org.apiguardian.api.API;
