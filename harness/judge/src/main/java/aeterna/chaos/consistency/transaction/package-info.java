/** Finds isolation anomalies in transactions. The definitions are Adya's, and the inference from appended lists is Elle's. */
@API(status = INTERNAL)
package aeterna.chaos.consistency.transaction;

import static org.apiguardian.api.API.Status.INTERNAL;

import org.apiguardian.api.API;
