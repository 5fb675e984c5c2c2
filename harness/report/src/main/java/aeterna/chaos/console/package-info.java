/** Console output: progress lines with the elapsed and remaining time, for terminals and for logs. */
@API(status = INTERNAL)
package aeterna.chaos.console;

import static org.apiguardian.api.API.Status.INTERNAL;

import org.apiguardian.api.API;
