package aeterna.chaos.junit;

import static org.apiguardian.api.API.Status.STABLE;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.apiguardian.api.API;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Marks a class of experiments. Its test methods take the stack, such as {@link aeterna.chaos.own.OwnStack}, and a
 * {@link aeterna.chaos.run.Runner} as parameters. The testbed and the stack are created on first use, and keep running afterwards.
 */
@Documented
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
@ExtendWith({ShardCondition.class, ScenarioExtension.class, ScenarioRounds.class})
@API(status = STABLE)
public @interface ChaosScenario {
    /** The required topology, a file in {@code kind-config/}; one with as many zones also qualifies. Empty for any topology. */
    String topology() default "";

    /**
     * The usual duration of one experiment on two CPUs, including the repair before it, such as {@code 75s}. The remaining time and the
     * shards are computed from it. Empty for tests that call {@code Session.ready} themselves before each experiment.
     */
    String usually() default "75s";
}
