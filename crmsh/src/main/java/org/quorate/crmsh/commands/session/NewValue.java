package org.quorate.crmsh.commands.session;

/** A name and its new value, typed as {@code NAME VALUE} or {@code NAME=VALUE}. */
public record NewValue(String name, String value) {

    /**
     * Parses the last arguments of a command.
     *
     * @param index the position of the name
     */
    static NewValue of(Arguments arguments, int index) {
        var first = arguments.maybe(index)
                .orElseThrow(() -> Refusal.usage(arguments.command() + ": the name is missing"));
        int equals = first.indexOf('=');
        if (equals < 0) {
            return new NewValue(first, arguments.maybe(index + 1)
                    .orElseThrow(() -> Refusal.usage(arguments.command() + ": the value is missing")));
        }
        if (equals == 0 || arguments.size() > index + 1) {
            throw Refusal.usage(arguments.command() + ": expected NAME VALUE or NAME=VALUE, got '"
                    + String.join(" ", arguments.from(index)) + "'");
        }
        return new NewValue(first.substring(0, equals), first.substring(equals + 1));
    }
}
