package aeterna.chaos.junit;

import aeterna.chaos.report.ShardFile;
import aeterna.chaos.wiring.RunResult;
import org.junit.platform.launcher.LauncherSession;
import org.junit.platform.launcher.TestPlan;

/** Marks a shard as unfinished if an error stopped one of its scenarios. The session does not see such errors; only JUnit does. */
final class ShardAbort extends ScenarioRun.Obstacles {
    private final LauncherSession junit;

    ShardAbort(LauncherSession junit) {
        this.junit = junit;
    }

    @Override
    public void testPlanExecutionFinished(TestPlan plan) {
        if (!found.isEmpty()) {
            ScenarioRun.result(junit)
                    .map(RunResult::folder)
                    .ifPresent(folder -> ShardFile.read(folder)
                            .ifPresent(shard -> shard.unfinished().write(folder)));
        }
    }
}
