/** Generated web applications whose right verdict is known. They test the HTTP client. */
@API(status = INTERNAL)
package aeterna.chaos.simulation.http;

import static org.apiguardian.api.API.Status.INTERNAL;

import org.apiguardian.api.API;
