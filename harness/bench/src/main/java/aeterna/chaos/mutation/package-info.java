/** The mutation score of the judge: planted defects and sound controls, run through the real runner on a simulated clock. */
@API(status = INTERNAL)
package aeterna.chaos.mutation;

import static org.apiguardian.api.API.Status.INTERNAL;

import org.apiguardian.api.API;
