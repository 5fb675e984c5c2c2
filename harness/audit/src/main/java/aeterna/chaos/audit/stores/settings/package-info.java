/** Reads the settings of data stores, with their defaults, for the rules of several subjects. */
@API(status = INTERNAL)
package aeterna.chaos.audit.stores.settings;

import static org.apiguardian.api.API.Status.INTERNAL;

import org.apiguardian.api.API;
