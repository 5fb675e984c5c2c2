/**
 * Decides the verdict of a trial from its attempts, and whether further attempts and trials follow.
 */
@API(status = INTERNAL)
package aeterna.chaos.verdict.trial;

import static org.apiguardian.api.API.Status.INTERNAL;

import org.apiguardian.api.API;
