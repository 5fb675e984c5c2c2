/** The client for MongoDB, on its synchronous Java driver. */
@API(status = INTERNAL)
package aeterna.chaos.driver.mongodb;

import static org.apiguardian.api.API.Status.INTERNAL;

import org.apiguardian.api.API;
