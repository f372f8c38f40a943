package org.quorate.executor;

import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.Optional;
import org.quorate.agent.Vault;
import org.quorate.model.Secrets;

/** Seals values as hexadecimal. Anything else counts as sealed in another cluster. */
public final class PlainVault implements Vault {

    @Override
    public String seal(String value) {
        return Secrets.SEALED + HexFormat.of().formatHex(value.getBytes(StandardCharsets.UTF_8));
    }

    @Override
    public Optional<String> open(String sealed) {
        if (!Secrets.isSealed(sealed)) {
            return Optional.empty();
        }
        try {
            return Optional.of(new String(HexFormat.of().parseHex(sealed, Secrets.SEALED.length(),
                    sealed.length()), StandardCharsets.UTF_8));
        } catch (IllegalArgumentException e) {
            return Optional.empty();
        }
    }
}
