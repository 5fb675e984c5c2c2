package aeterna.chaos.client;

import aeterna.chaos.model.OperationResult;
import aeterna.chaos.model.OperationResult.CallPass;
import aeterna.chaos.model.OperationSample;
import aeterna.chaos.time.Timekeeper;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/** Calls the operations of an OpenAPI document. */
public interface ApiCalls {
    /**
     * Finds the requests that work before the fault. It must precede the endpoint's sessions of an experiment.
     *
     * @param release the document of the version that the fault deploys, if it deploys one
     * @param checksData whether the client is listed under {@code noDataLoss}
     */
    WorkingCalls learn(ApiSource source, Optional<ApiSource> release, boolean checksData, Timekeeper time)
            throws InterruptedException;

    /** The requests that worked before the fault of one experiment. Only one pass may run at a time. */
    interface WorkingCalls {
        /** At least one result for each operation of the document. */
        List<OperationResult> before();

        /**
         * Sends each of them again, and repeats those that fail.
         *
         * @param wanted asked before each request; false ends the pass
         */
        List<OperationResult> again(CallPass pass, BooleanSupplier wanted) throws InterruptedException;

        /**
         * Sends some of them, and returns one that has failed in a way that only a defect explains.
         *
         * @param wanted asked before each request
         */
        Optional<OperationResult> failing(OperationSample sample, BooleanSupplier wanted) throws InterruptedException;

        /** What the release's document has dropped, as far as that is known. */
        List<String> dropped();
    }
}
