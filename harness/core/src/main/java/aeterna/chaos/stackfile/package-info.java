/** Parses and validates stack files and experiments files. It needs neither manifests nor a cluster. */
@API(status = INTERNAL)
package aeterna.chaos.stackfile;

import static org.apiguardian.api.API.Status.INTERNAL;

import org.apiguardian.api.API;
