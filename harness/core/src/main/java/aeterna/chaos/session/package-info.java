/** The entry points for {@code cli}, {@code junit} and other programs: requests, the harness, and the session that runs a request. */
package aeterna.chaos.session;
