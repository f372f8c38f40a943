package org.quorate.crmsh.keepalived;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.quorate.crmsh.imported.Word;

/** A configuration line: a keyword, its arguments, and the lines of its block, if any. */
record Statement(Word keyword, List<Word> arguments, List<Statement> block) {

    Statement {
        arguments = List.copyOf(arguments);
        block = List.copyOf(block);
    }

    boolean is(String word) {
        return keyword.text().equals(word);
    }

    Optional<Word> argument(int place) {
        return place < arguments.size() ? Optional.of(arguments.get(place)) : Optional.empty();
    }

    /** The name of a block such as {@code vrrp_instance VI_1}. */
    String name() {
        return argument(0).orElse(keyword).text();
    }

    /** The lines of the lists with that keyword, such as {@code virtual_routes}. */
    Stream<Statement> entries(String list) {
        return all(list).flatMap(found -> found.block().stream());
    }

    /** The lines of its block that begin with that keyword. */
    Stream<Statement> all(String word) {
        return block.stream().filter(line -> line.is(word));
    }

    /** The last line with that keyword, which overrides earlier ones. */
    Optional<Statement> last(String word) {
        return all(word).reduce((_, later) -> later);
    }

    /** The value after that keyword. */
    Optional<Word> value(String word) {
        return last(word).flatMap(line -> line.argument(0));
    }

    /** The arguments, joined by spaces. */
    String text() {
        return String.join(" ", arguments.stream().map(Word::text).toList());
    }

    boolean has(String word) {
        return last(word).isPresent();
    }

    /** All words of the line including the keyword, for lists such as address lists. */
    List<Word> words() {
        return Stream.concat(Stream.of(keyword), arguments.stream()).toList();
    }

    /** The word of this line that follows that word. */
    Optional<Word> after(String word) {
        return words().stream().dropWhile(each -> !each.text().equals(word)).skip(1).findFirst();
    }

    /** The names in a nested list. A line can hold several. */
    List<Word> names(String list) {
        return all(list).flatMap(found -> Stream.concat(found.arguments().stream(),
                found.block().stream().flatMap(line -> line.words().stream()))).toList();
    }
}
