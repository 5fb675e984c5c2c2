/** Audit rules for Services, Ingresses, proxies and NetworkPolicies. */
@API(status = INTERNAL)
package aeterna.chaos.audit.kubernetes.network;

import static org.apiguardian.api.API.Status.INTERNAL;

import org.apiguardian.api.API;
