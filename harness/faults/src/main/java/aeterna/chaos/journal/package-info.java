/** The rollback journal: rollback steps are synced to disk before a fault is injected, and replayed until it is removed. */
@API(status = INTERNAL)
package aeterna.chaos.journal;

import static org.apiguardian.api.API.Status.INTERNAL;

import org.apiguardian.api.API;
