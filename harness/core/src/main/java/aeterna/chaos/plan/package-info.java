/** The interface between the harness and a stack, {@link aeterna.chaos.plan.StackPlan}, and the logic that all stacks share. */
@API(status = INTERNAL)
package aeterna.chaos.plan;

import static org.apiguardian.api.API.Status.INTERNAL;

import org.apiguardian.api.API;
