package org.quorate.policy.cluster;

import org.quorate.cib.Element;

/**
 * The agent that a definition or a history names.
 *
 * @param provider empty if the standard has no providers
 */
public record Agent(String standard, String provider, String type) {

    /** Reads the attributes {@code class}, {@code provider} and {@code type}. */
    public static Agent of(Element xml) {
        return new Agent(xml.attribute("class", ""), xml.attribute("provider", ""),
                xml.attribute("type", ""));
    }

    /** The agent that the element names. Returns this object if the two are equal. */
    public Agent named(Element xml) {
        var named = of(xml);
        return isSame(named) ? this : named;
    }

    public boolean isSame(Agent other) {
        return standard.equals(other.standard) && provider.equals(other.provider) && type.equals(other.type);
    }
}
