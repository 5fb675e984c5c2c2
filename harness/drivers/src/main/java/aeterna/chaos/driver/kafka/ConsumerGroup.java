package aeterna.chaos.driver.kafka;

import java.time.Duration;
import java.util.List;
import java.util.Set;
import org.apache.kafka.clients.consumer.CloseOptions;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.GroupIdNotFoundException;
import org.apache.kafka.common.errors.TimeoutException;

/** The group in which a client's consumer commits. */
record ConsumerGroup(KafkaSettings settings, String name) {
    /** Stores nothing in the group. The first such request makes the brokers create their offsets topic, which is slow. */
    void requireCoordinator(List<TopicPartition> partitions, TimeBudget budget) {
        var consumer = settings.network().consumer(settings.groupConsumer(budget.left()));
        try {
            consumer.committed(Set.copyOf(partitions), budget.left());
        } catch (TimeoutException late) {
            throw new KafkaException("the group '" + name + "' has no coordinator", late);
        } finally {
            consumer.close(CloseOptions.timeout(Duration.ZERO));
        }
    }

    void delete(TimeBudget budget) {
        var admin = settings.network().admin(settings.common(budget.left()));
        try {
            budget.await(admin.deleteConsumerGroups(List.of(name)).all());
        } catch (GroupIdNotFoundException _) {
            // Nothing was committed.
        } catch (KafkaException failed) {
            throw new KafkaException("cannot delete the group '" + name + "'", failed);
        } finally {
            admin.close(Duration.ZERO);
        }
    }
}
