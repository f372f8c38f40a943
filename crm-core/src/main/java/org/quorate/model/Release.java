package org.quorate.model;

/** The version of both programs and of the packages. A test holds it to that of {@code pom.xml}. */
public final class Release {

    public static final String VERSION = "0.3.0";

    private Release() {}
}
