package aeterna.chaos.probe;

import aeterna.chaos.model.Entry;
import aeterna.chaos.model.Recorder;
import aeterna.chaos.time.Timekeeper;
import aeterna.chaos.workload.Workload;

/** Runs all clients of a custom stack in every probe pod. */
record InsideClients(Probes probes, String names) implements Workload {
    @Override
    public Running start(Timekeeper time, Recorder recorder) {
        var number = probes.nextRun();
        probes.onTargetNodes()
                .forEach(pod -> recorder.record(new Entry.Observed(
                        time.nanos(),
                        "probe",
                        pod.toString(),
                        "is on " + pod.pod().node()
                                + " with pods that the fault may target, so its errors may be caused by that node")));
        return Workload.together(probes.pods().stream()
                        .<Workload>map(pod -> (clock, notes) -> new ProbeStream(pod, number, clock, notes, probes))
                        .toArray(Workload[]::new))
                .start(time, recorder);
    }

    @Override
    public String toString() {
        return names + " from inside the cluster";
    }
}
