/** The stored results of the gate and of shards. */
@API(status = INTERNAL)
package aeterna.chaos.model.results;

import static org.apiguardian.api.API.Status.INTERNAL;

import org.apiguardian.api.API;
