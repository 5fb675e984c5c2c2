package aeterna.chaos.cli.help;

import java.lang.annotation.ElementType;
import java.lang.annotation.Repeatable;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/** A section of a command's options. Picocli's own groups cannot take single options from a mixin, and change the parsing. */
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.TYPE)
@Repeatable(OptionGroup.OptionGroups.class)
public @interface OptionGroup {
    /** The heading. */
    String title();

    /** The names of the options, separated by spaces, with the most common first. */
    String options() default "";

    /** The names of further options, which only the full help describes. */
    String advanced() default "";

    /** The groups of one command. */
    @Retention(RetentionPolicy.RUNTIME)
    @Target(ElementType.TYPE)
    @interface OptionGroups {
        OptionGroup[] value();
    }
}
