/** The client for MySQL and MariaDB, on MariaDB Connector/J. */
@API(status = INTERNAL)
package aeterna.chaos.driver.mysql;

import static org.apiguardian.api.API.Status.INTERNAL;

import org.apiguardian.api.API;
