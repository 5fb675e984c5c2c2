/** A run's directory, and the results that every output presents. All of them derive from its histories. */
@API(status = INTERNAL)
package aeterna.chaos.report;

import static org.apiguardian.api.API.Status.INTERNAL;

import org.apiguardian.api.API;
