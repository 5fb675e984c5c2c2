/** Audit rules for API validation, webhooks, priorities, resource requests and images. */
@API(status = INTERNAL)
package aeterna.chaos.audit.kubernetes.admission;

import static org.apiguardian.api.API.Status.INTERNAL;

import org.apiguardian.api.API;
