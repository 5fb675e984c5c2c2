/** Turns an OpenAPI document into request templates. It runs in the harness, and never in a probe. */
@API(status = INTERNAL)
package aeterna.chaos.driver.openapi;

import static org.apiguardian.api.API.Status.INTERNAL;

import org.apiguardian.api.API;
