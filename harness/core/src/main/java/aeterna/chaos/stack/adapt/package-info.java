/** Adapts a testbed to manifests that were written for production. The manifests themselves are never changed. */
@API(status = INTERNAL)
package aeterna.chaos.stack.adapt;

import static org.apiguardian.api.API.Status.INTERNAL;

import org.apiguardian.api.API;
