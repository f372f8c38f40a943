package org.quorate.membership.ratis;

/**
 * How far the state has come when a replica opens. A replica that is opened again replays its log, and the
 * state must neither go back nor see an entry twice.
 *
 * @param commandIndex the last command that was applied; -1 for none
 * @param logIndex the last entry of any kind that was applied; -1 for none
 */
record Resumption(long commandIndex, long logIndex) {

    static final Resumption NONE = new Resumption(-1, -1);
}
