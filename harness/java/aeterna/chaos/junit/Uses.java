package aeterna.chaos.junit;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * The components of Aeterna's stack that an experiment asks for. A run deploys only those of its selection, with their dependencies. On
 * a method it replaces the one on the class. An experiment without it gets the whole stack, as one that hits nodes or zones should.
 */
@Documented
@Target({ElementType.TYPE, ElementType.METHOD})
@Retention(RetentionPolicy.RUNTIME)
public @interface Uses {
    /** Their ids, such as {@code Postgres.ID}. */
    String[] value();
}
