package aeterna.chaos.cli;

import aeterna.chaos.cli.help.Advanced;
import aeterna.chaos.cli.help.Example;
import aeterna.chaos.cli.options.CliContext;
import aeterna.chaos.stackfile.StackSchema;
import picocli.CommandLine.Command;

/** Prints the schema, for editors. Unlike {@code docs/stack.schema.json}, it has the keys of the user's extensions. */
@Advanced
@Command(name = "schema", description = "Print the JSON Schema of stack files, including the keys of extensions.")
@Example(does = "Save the schema for your editor", with = "> stack.schema.json")
final class SchemaCommand implements Runnable {
    private final CliContext cliContext;

    SchemaCommand(CliContext cliContext) {
        this.cliContext = cliContext;
    }

    @Override
    public void run() {
        cliContext.out().print(StackSchema.text());
    }
}
