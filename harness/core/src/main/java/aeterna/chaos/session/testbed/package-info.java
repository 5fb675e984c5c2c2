/** Creates, repairs and cleans up testbeds. */
@API(status = INTERNAL)
package aeterna.chaos.session.testbed;

import static org.apiguardian.api.API.Status.INTERNAL;

import org.apiguardian.api.API;
