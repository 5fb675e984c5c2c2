package aeterna.chaos.junit;

import aeterna.chaos.console.Console;
import aeterna.chaos.time.Timekeeper;
import aeterna.chaos.wiring.RunResult;
import aeterna.chaos.wiring.ShardProgress;
import java.util.List;
import org.junit.jupiter.api.extension.ConditionEvaluationResult;
import org.junit.jupiter.api.extension.ExecutionCondition;
import org.junit.jupiter.api.extension.ExtensionContext;

/** Skips the experiments of other shards. JUnit's filters cannot do that: the cases of an experiment only exist once it runs. */
final class ShardCondition implements ExecutionCondition {
    @Override
    public ConditionEvaluationResult evaluateExecutionCondition(ExtensionContext context) {
        if (context.getTestMethod().isEmpty()) {
            return ConditionEvaluationResult.enabled("a class is not split");
        }
        var request = ScenarioRun.request(context);
        if (request.shard().isEmpty()) {
            return ConditionEvaluationResult.enabled("the run has no shards");
        }
        var shard = request.shard().get();
        if (shard.idle()) {
            ScenarioRun.store(context)
                    .getOrComputeIfAbsent(
                            RunResult.class,
                            key -> ShardProgress.finishIdle(
                                    request,
                                    Timekeeper.system(),
                                    Console.ofSystem().out()::println));
        }
        var isCase =
                context.getParent().flatMap(ExtensionContext::getTestMethod).isPresent();
        var names = isCase
                ? List.of(ScenarioExtension.name(context))
                : PlannedScenarios.names(context.getRequiredTestClass(), context.getRequiredTestMethod());
        return shard.idle() || names.stream().allMatch(shard::excludes)
                ? ConditionEvaluationResult.disabled("not in shard " + shard.shard())
                : ConditionEvaluationResult.enabled("in shard " + shard.shard());
    }
}
