/** Checks for lost writes and inconsistent reads. */
@API(status = INTERNAL)
package aeterna.chaos.check.data;

import static org.apiguardian.api.API.Status.INTERNAL;

import org.apiguardian.api.API;
