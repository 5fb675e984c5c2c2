/** Connects a custom stack's clients to its Services, through node ports or from pods. */
@API(status = INTERNAL)
package aeterna.chaos.custom.connect;

import static org.apiguardian.api.API.Status.INTERNAL;

import org.apiguardian.api.API;
