package org.quorate.crmsh.commands;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.quorate.crmsh.commands.session.Screen;

/** A screen that records all output and gives prepared answers to questions. */
public final class Transcript implements Screen {

    public final List<String> out = new ArrayList<>();
    public final List<String> err = new ArrayList<>();
    private final ArrayDeque<String> answers = new ArrayDeque<>();
    private boolean hasKeyboard;

    public Transcript answering(String... prepared) {
        answers.addAll(List.of(prepared));
        hasKeyboard = true;
        return this;
    }

    @Override
    public void line(String text) {
        out.add(text);
    }

    @Override
    public void errorLine(String text) {
        err.add(text);
    }

    @Override
    public void clear() {
        out.add("(cleared)");
    }

    @Override
    public Traits traits() {
        return new Traits(80, hasKeyboard, hasKeyboard, false, false);
    }

    @Override
    public Optional<String> ask(String question) {
        out.add(question);
        return Optional.ofNullable(answers.poll());
    }

    @Override
    public Optional<String> askSecret(String question) {
        return ask(question);
    }
}
