/** The rollback journal: rollback steps are synced to disk before a fault is injected, and replayed until it is removed. */
package aeterna.chaos.journal;
