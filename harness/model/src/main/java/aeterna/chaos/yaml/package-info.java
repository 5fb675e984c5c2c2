/** Reads user-written YAML with line numbers, so that each error gives the problem, its location and a fix. */
@API(status = INTERNAL)
package aeterna.chaos.yaml;

import static org.apiguardian.api.API.Status.INTERNAL;

import org.apiguardian.api.API;
