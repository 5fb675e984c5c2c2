/** The parts of a running session: progress, observers, recorded conditions and signal handling. */
@API(status = INTERNAL)
package aeterna.chaos.session.parts;

import static org.apiguardian.api.API.Status.INTERNAL;

import org.apiguardian.api.API;
