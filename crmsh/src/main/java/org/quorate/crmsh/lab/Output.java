package org.quorate.crmsh.lab;

/** A command's exit status (128 + signal if killed), and its combined stdout and stderr. */
public record Output(int exit, String text) {

    public boolean succeeded() {
        return exit == 0;
    }
}
