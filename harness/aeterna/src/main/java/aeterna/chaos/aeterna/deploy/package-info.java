/** Renders the manifests of Aeterna's stack and its operators for a profile and a choice of flavours. */
@API(status = INTERNAL)
package aeterna.chaos.aeterna.deploy;

import static org.apiguardian.api.API.Status.INTERNAL;

import org.apiguardian.api.API;
