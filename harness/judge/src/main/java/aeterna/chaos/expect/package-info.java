/** Expected results of scenarios, and their comparison with the actual verdicts. */
@API(status = INTERNAL)
package aeterna.chaos.expect;

import static org.apiguardian.api.API.Status.INTERNAL;

import org.apiguardian.api.API;
