package org.quorate.daemon;

/** The version of the program. */
final class Version {

    static final String TEXT = "0.1.0";

    /** This version's feature level. The cluster works at the lowest level among its members. */
    static final int FEATURE_LEVEL = org.quorate.state.FeatureLevel.NEWEST;

    private Version() {}
}
