package aeterna.chaos.workload;

import aeterna.chaos.client.RegisterReply;
import aeterna.chaos.client.RegisterRequest;
import aeterna.chaos.model.KeyOp.KeyOutcome;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Chooses the operations of {@link InstanceReads}. One writer stores 1, 2, 3 and so on in a key. It moves to a new key after any write
 * that is not acknowledged, because that write may still take effect later. Thread-safe.
 */
final class SequenceKeys {
    private final LedgerKeys names;
    private final FinalReads finalReads;

    /** The keys that have an acknowledged write, oldest first. */
    private final List<String> acknowledged = new ArrayList<>();

    SequenceKeys(LedgerKeys names, FinalReads finalReads) {
        this.names = names;
        this.finalReads = finalReads;
    }

    /**
     * @param compares whether to write by compare-and-set, so that the next write cannot cover up a rollback
     * @param afterAcknowledgement must not block
     */
    RegisterProcess.OperationSource writer(boolean compares, Runnable afterAcknowledgement) {
        return new RegisterProcess.OperationSource() {
            private long generation;
            private long value;

            @Override
            public Optional<RegisterRequest> next() {
                var key = names.key(generation);
                return Optional.of(
                        compares && value > 0
                                ? RegisterRequest.cas(key, value, value + 1)
                                : RegisterRequest.write(key, value + 1));
            }

            @Override
            public void ended(RegisterRequest request, RegisterReply reply) {
                if (reply.outcome() == KeyOutcome.OK) {
                    value++;
                    acknowledge(request);
                    afterAcknowledgement.run();
                } else {
                    generation++;
                    value = 0;
                }
            }
        };
    }

    private synchronized void acknowledge(RegisterRequest write) {
        if (write.value() == 1) {
            acknowledged.add(write.key());
        }
        finalReads.expect(write.key(), write.value());
    }

    /**
     * A reader alternates between the latest key and the earlier ones in turn. Otherwise a change of key would reset the staleness of an
     * instance that receives nothing, and hide a rollback of the previous key.
     */
    RegisterProcess.OperationSource reader() {
        return new RegisterProcess.OperationSource() {
            private long reads;

            @Override
            public Optional<RegisterRequest> next() {
                return keyToRead(reads++).map(RegisterRequest::read);
            }

            @Override
            public void ended(RegisterRequest request, RegisterReply reply) {
                finalReads.expect(request.key(), reply.value());
            }
        };
    }

    private synchronized Optional<String> keyToRead(long turn) {
        if (acknowledged.isEmpty()) {
            return Optional.empty();
        }
        var earlier = acknowledged.size() - 1;
        return Optional.of(acknowledged.get(earlier == 0 || turn % 2 == 0 ? earlier : (int) (turn / 2 % earlier)));
    }
}
