/** Writes the audit's results as text, JSON, SARIF and HTML. */
@API(status = INTERNAL)
package aeterna.chaos.audit.output;

import static org.apiguardian.api.API.Status.INTERNAL;

import org.apiguardian.api.API;
