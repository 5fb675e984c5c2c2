/** The rules that find the cause of a BROKEN result in its history and the manifests. Start at {@code CauseRules}. */
@API(status = INTERNAL)
package aeterna.chaos.audit.cause;

import static org.apiguardian.api.API.Status.INTERNAL;

import org.apiguardian.api.API;
