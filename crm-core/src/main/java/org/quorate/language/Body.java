package org.quorate.language;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import org.quorate.model.Extras;
import org.quorate.model.Layout;
import org.quorate.model.NvSet;

/** Collects the lines of an object below its head, and returns them in the written order. */
final class Body {

    private record Child(String kind, List<String> lines) {}

    private final Extras extras;
    private final Predicate<String> showsId;
    private final List<Child> parts = new ArrayList<>();

    Body(Extras extras, Predicate<String> showsId) {
        this.extras = extras;
        this.showsId = showsId;
    }

    /** @param kind the name of the part in the CIB */
    Body part(String kind, List<String> lines) {
        parts.add(new Child(kind, lines));
        return this;
    }

    Body sets(String kind, String keyword, List<NvSet> sets) {
        sets.forEach(set -> part(kind, List.of(keyword + SetPrinter.print(set, showsId))));
        return this;
    }

    /** The head, the description and the parts. */
    List<String> below(String head) {
        var lines = new ArrayList<>(List.of(head));
        extras.attribute("description").ifPresent(text -> lines.add("description=" + Words.value(text)));
        extras.layout().arranged(Layout.PARTS, parts, Child::kind)
                .forEach(part -> lines.addAll(part.lines()));
        return lines;
    }
}
