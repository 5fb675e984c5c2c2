/** Audit rules for rollouts, replica counts, autoscalers and Jobs. */
@API(status = INTERNAL)
package aeterna.chaos.audit.kubernetes.controllers;

import static org.apiguardian.api.API.Status.INTERNAL;

import org.apiguardian.api.API;
