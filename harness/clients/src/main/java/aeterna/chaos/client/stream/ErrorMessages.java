package aeterna.chaos.client.stream;

import aeterna.chaos.client.http.AnswerTraits;
import java.util.regex.Pattern;

/** Recognises a message with which a server reports a failure over a connection that still works. */
final class ErrorMessages {
    /** A longer message is data. */
    private static final int LONGEST = 64 << 10;

    private static final Pattern ERROR_EVENT = Pattern.compile("(?im)^event: ?error$");
    private static final Pattern EVENT_DATA = Pattern.compile("(?m)^data: ?(.*)$");

    private ErrorMessages() {}

    static boolean isError(String message) {
        if (message.length() > LONGEST) {
            return false;
        }
        var data = EVENT_DATA.matcher(message);
        return ERROR_EVENT.matcher(message).find() || AnswerTraits.reportsError(data.find() ? data.group(1) : message);
    }
}
