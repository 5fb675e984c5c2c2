/** Starts external programs, captures their output and stops them. Also reads the proxy settings of the environment. */
@API(status = INTERNAL)
package aeterna.chaos.process;

import static org.apiguardian.api.API.Status.INTERNAL;

import org.apiguardian.api.API;
