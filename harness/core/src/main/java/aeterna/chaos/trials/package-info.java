/** The loop that runs every trial, and the sources that say which trial is next. */
@API(status = INTERNAL)
package aeterna.chaos.trials;

import static org.apiguardian.api.API.Status.INTERNAL;

import org.apiguardian.api.API;
