package org.quorate.model;

/**
 * A way in which a resource can get two owners or lose writes, and that no operator has accepted.
 *
 * @param why a predicate to follow the resource's name, with the remedy
 */
public record Danger(ResourceId resource, String why) {

    /** As the status shows it. */
    public String text() {
        return resource + " " + why;
    }
}
