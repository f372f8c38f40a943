package org.quorate.agent;

import java.util.Optional;

/** Seals (encrypts) values that only the cluster's nodes may read. Thread-safe and non-blocking. */
public interface Vault {

    /** A vault without a key, for an executor outside a cluster. */
    Vault NONE = new Vault() {

        @Override
        public String seal(String value) {
            throw new IllegalStateException("cannot seal a value outside a cluster");
        }

        @Override
        public Optional<String> open(String sealed) {
            return Optional.empty();
        }
    };

    /** Encrypts a value for the configuration. Equal values give a different text each time. */
    String seal(String value);

    /** Decrypts a value. Empty if it is not sealed, was sealed in another cluster, or was altered. */
    Optional<String> open(String sealed);
}
