package aeterna.chaos.audit.input;

import aeterna.chaos.audit.Command;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/** Reads the kubectl commands in a shell block of a Markdown file. */
final class ShellBlock {
    private static final Pattern PROMPT = Pattern.compile("^\\s*(?:[$>%]\\s+)?(?:sudo\\s+)?");
    private static final Pattern COMMENT = Pattern.compile("(?:^|\\s)#.*");
    private static final Pattern NEXT = Pattern.compile("(?:&&|\\|\\|?|;)\\s*");
    private static final Pattern BLANKS = Pattern.compile("\\s+");

    private ShellBlock() {}

    /** The commands of one block, each with the comment right above it. */
    static List<Command> commands(String name, TextPart block) {
        var commands = new ArrayList<Command>();
        var said = new StringBuilder();
        for (var line = 0; line < block.lines().size(); line++) {
            var first = line;
            var text = block.lines().get(line).strip();
            while (text.endsWith("\\") && line + 1 < block.lines().size()) {
                line++;
                text = text.substring(0, text.length() - 1)
                        + block.lines().get(line).strip();
            }
            if (text.startsWith("#")) {
                said.append(text, 1, text.length());
                continue;
            }
            var typed = PROMPT.matcher(COMMENT.matcher(text).replaceFirst("")).replaceFirst("");
            for (var command : NEXT.split(typed, -1)) {
                if (command.startsWith("kubectl ")) {
                    commands.add(Command.of(
                            block.place(name, first),
                            List.of(BLANKS.split(command.strip(), -1)),
                            said.toString().strip()));
                }
            }
            said.setLength(0);
        }
        return commands;
    }
}
