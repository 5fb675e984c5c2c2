/** Results across trials and shards. */
@API(status = INTERNAL)
package aeterna.chaos.model.results;

import static org.apiguardian.api.API.Status.INTERNAL;

import org.apiguardian.api.API;
