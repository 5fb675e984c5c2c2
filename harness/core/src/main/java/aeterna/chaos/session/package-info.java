/** The entry points for {@code cli}, {@code junit} and other programs: requests, the harness, and the session that runs a request. */
@API(status = INTERNAL)
package aeterna.chaos.session;

import static org.apiguardian.api.API.Status.INTERNAL;

import org.apiguardian.api.API;
