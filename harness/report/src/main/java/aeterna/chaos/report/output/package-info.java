/** Writes a report's files and its console summary. */
@API(status = INTERNAL)
package aeterna.chaos.report.output;

import static org.apiguardian.api.API.Status.INTERNAL;

import org.apiguardian.api.API;
