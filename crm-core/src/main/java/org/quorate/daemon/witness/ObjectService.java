package org.quorate.daemon.witness;

import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.time.Instant;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import org.quorate.daemon.requests.CloudCalls;

/** What differs between the kinds of object store. */
interface ObjectService {

    /** The name of the object, below the witness's URL. */
    String OBJECT = "quorate-witness.json";

    URI object();

    CloudCalls.Request signed(CloudCalls.Request request, Instant now) throws IOException;

    static byte[] hmac(byte[] key, String text) {
        try {
            var mac = Mac.getInstance("HmacSHA256");
            mac.init(new SecretKeySpec(key, mac.getAlgorithm()));
            return mac.doFinal(text.getBytes(StandardCharsets.UTF_8));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("every JDK has HmacSHA256", e);
        }
    }

    static String joined(String folder, String name) {
        return folder + (folder.endsWith("/") ? "" : "/") + name;
    }
}
