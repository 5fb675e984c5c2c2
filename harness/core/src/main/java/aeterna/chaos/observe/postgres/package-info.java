/** Observes what the migrations of an upgrade do in the PostgreSQL servers of a testbed. */
@API(status = INTERNAL)
package aeterna.chaos.observe.postgres;

import static org.apiguardian.api.API.Status.INTERNAL;

import org.apiguardian.api.API;
