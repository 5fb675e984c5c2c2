/** The client for RabbitMQ, over AMQP 0-9-1. */
@API(status = INTERNAL)
package aeterna.chaos.driver.amqp;

import static org.apiguardian.api.API.Status.INTERNAL;

import org.apiguardian.api.API;
