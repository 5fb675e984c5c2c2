/** Renders, checks and installs the manifests of a custom stack. */
@API(status = INTERNAL)
package aeterna.chaos.custom.deploy;

import static org.apiguardian.api.API.Status.INTERNAL;

import org.apiguardian.api.API;
