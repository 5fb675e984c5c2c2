/** The audit's rules, chart models and checklist that apply only to Aeterna. */
@API(status = INTERNAL)
package aeterna.chaos.aeterna.plan.checks;

import static org.apiguardian.api.API.Status.INTERNAL;

import org.apiguardian.api.API;
