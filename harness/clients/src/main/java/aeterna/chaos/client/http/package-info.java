/** The HTTP client: logins, requests, records and their read-back. */
package aeterna.chaos.client.http;
