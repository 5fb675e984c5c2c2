package aeterna.chaos.junit;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * A class of experiments on the stack ({@link Uses}). Its tests take a {@link aeterna.chaos.aeterna.AeternaStack} and a
 * {@link aeterna.chaos.run.Runner}; the testbed and the stack are made when they are first asked for, and stay warm.
 */
@Documented
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
@ExtendWith({ShardCondition.class, ScenarioExtension.class})
public @interface ChaosScenario {
    /** The topology it needs, or any with as many zones: a file of {@code kind-config/}; empty when every one will do. */
    String topology() default "";

    /**
     * How long one of its experiments usually takes on two cores, with what is mended before it, such as {@code 75s}: how long a run
     * will still take and how it is split into shards are computed from it. Empty for tests that see to a steady stack themselves,
     * experiment by experiment.
     */
    String usually() default "75s";
}
