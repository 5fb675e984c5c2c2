/** Consistency checks of operations on keys: pure algorithms, without promises or verdicts. */
@API(status = INTERNAL)
package aeterna.chaos.consistency;

import static org.apiguardian.api.API.Status.INTERNAL;

import org.apiguardian.api.API;
