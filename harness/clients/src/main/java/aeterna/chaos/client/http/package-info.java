/** The HTTP client: logins, requests, records and their read-back. */
@API(status = INTERNAL)
package aeterna.chaos.client.http;

import static org.apiguardian.api.API.Status.INTERNAL;

import org.apiguardian.api.API;
