/** The PostgreSQL client: lookups, registers and transactions. */
@API(status = INTERNAL)
package aeterna.chaos.client.postgres;

import static org.apiguardian.api.API.Status.INTERNAL;

import org.apiguardian.api.API;
