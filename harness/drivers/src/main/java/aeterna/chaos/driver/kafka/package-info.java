/** The {@code kafka} client, on Kafka's own producer, consumer and admin client. Only {@code RoutedNetwork} uses their internals. */
@API(status = INTERNAL)
package aeterna.chaos.driver.kafka;

import static org.apiguardian.api.API.Status.INTERNAL;

import org.apiguardian.api.API;
