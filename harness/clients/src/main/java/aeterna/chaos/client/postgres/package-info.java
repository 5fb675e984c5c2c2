/** The PostgreSQL client: lookups, registers and transactions. */
package aeterna.chaos.client.postgres;
