/** Reads the revisions of a repository, and builds their images. */
@API(status = INTERNAL)
package aeterna.chaos.custom.source;

import static org.apiguardian.api.API.Status.INTERNAL;

import org.apiguardian.api.API;
