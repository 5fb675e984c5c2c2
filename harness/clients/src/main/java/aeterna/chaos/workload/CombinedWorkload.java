package aeterna.chaos.workload;

import aeterna.chaos.model.Recorder;
import aeterna.chaos.time.Timekeeper;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/** Several workloads as one. */
record CombinedWorkload(List<Workload> workloads) implements Workload {
    @Override
    public Running start(Timekeeper time, Recorder recorder) {
        var parts = new ArrayList<Running>();
        try {
            for (var workload : workloads) {
                parts.add(workload.start(time, recorder));
            }
        } catch (RuntimeException half) {
            parts.forEach(Running::close);
            throw half;
        }
        return new RunningTogether(parts);
    }

    @Override
    public Workload atRate(int percent) {
        return new CombinedWorkload(
                workloads.stream().map(one -> one.atRate(percent)).toList());
    }

    @Override
    public Workload lowered(RateCut cut) {
        return new CombinedWorkload(
                workloads.stream().map(one -> one.lowered(cut)).toList());
    }

    @Override
    public String toString() {
        return workloads.stream().map(Workload::toString).collect(Collectors.joining(" and "));
    }
}
