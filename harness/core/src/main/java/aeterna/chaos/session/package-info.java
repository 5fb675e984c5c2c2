/** The session on a testbed: it finds or creates the testbed, and installs and repairs the versions of the stack. */
@API(status = INTERNAL)
package aeterna.chaos.session;

import static org.apiguardian.api.API.Status.INTERNAL;

import org.apiguardian.api.API;
