package org.quorate.policy.cluster;

import java.util.AbstractList;
import java.util.Arrays;
import java.util.Objects;
import java.util.RandomAccess;
import org.jspecify.annotations.Nullable;
import org.quorate.policy.cluster.GraphAction.Link;

/**
 * The links to the predecessors or successors of an action, in order of creation. There are resources times
 * nodes actions, and most have at most one link. So the first link is a field, and only further links need an
 * array.
 */
final class Links extends AbstractList<Link> implements RandomAccess {

    /** The shared empty list. It is never changed. */
    static final Links NONE = new Links();

    private static final Link[] NO_MORE = {};

    private int size;
    private @Nullable Link one;
    private @Nullable Link[] more = NO_MORE;

    private Links() {}

    /** Appends a link. Returns this list, or a new list if this one is empty. */
    Links with(Link another) {
        var links = size == 0 ? new Links() : this;
        links.append(another);
        return links;
    }

    private void append(Link another) {
        modCount++;
        if (size == 0) {
            one = another;
        } else {
            if (size > more.length) {
                more = Arrays.copyOf(more, Math.max(2, more.length * 2));
            }
            more[size - 1] = another;
        }
        size++;
    }

    @Override
    public Link get(int index) {
        var link = Objects.checkIndex(index, size) == 0 ? one : more[index - 1];
        return Objects.requireNonNull(link);
    }

    @Override
    public int size() {
        return size;
    }
}
