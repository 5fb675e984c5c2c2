/**
 * Static analysis of Kubernetes manifests for availability problems. Each {@link aeterna.chaos.audit.Rule} checks the {@link
 * aeterna.chaos.audit.Manifests} and reports {@link aeterna.chaos.audit.Findings}. The rules are in the subpackages.
 */
@API(status = INTERNAL)
package aeterna.chaos.audit;

import static org.apiguardian.api.API.Status.INTERNAL;

import org.apiguardian.api.API;
