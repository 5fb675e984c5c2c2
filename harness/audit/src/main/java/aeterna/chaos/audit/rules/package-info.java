/** The list of all audit rules. */
@API(status = INTERNAL)
package aeterna.chaos.audit.rules;

import static org.apiguardian.api.API.Status.INTERNAL;

import org.apiguardian.api.API;
