package org.quorate.crmsh.demo;

import java.util.List;

/** A display that prints nothing, for measurements. */
record SilentDisplay() implements Display {

    @Override
    public void say(String text) {}

    @Override
    public void heading(String text) {}

    @Override
    public void event(String who, String what) {}

    @Override
    public void table(List<String> lines) {}

    @Override
    public void close() {}
}
