package org.quorate.crmsh.backup;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.security.SecureRandom;
import java.text.Normalizer;
import java.time.Instant;
import java.util.Arrays;
import java.util.SortedMap;
import java.util.regex.Pattern;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;
import javax.crypto.Cipher;
import javax.crypto.SecretKeyFactory;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.PBEKeySpec;
import javax.crypto.spec.SecretKeySpec;
import org.quorate.codec.CodecException;
import org.quorate.codec.ConfigurationJson;
import org.quorate.codec.Json;
import org.quorate.codec.JsonAt;
import org.quorate.model.Configuration;

/**
 * A backup, and its encryption under a passphrase.
 *
 * @param secrets the value of each sealed text in the configuration
 * @param history the files of a report
 */
public record BackupFile(String cluster, Instant at, Configuration configuration,
        SortedMap<String, String> secrets,
        SortedMap<String, String> history) {

    /** No larger file is read, and no larger content. */
    public static final int MOST_BYTES = 256 << 20;

    private static final String MAGIC = "quorate backup ";
    private static final String GZIP = "\u001f\u008b";
    private static final int FORMAT = 1;
    private static final Pattern HEAD = Pattern.compile(MAGIC + "(\\d{1,6})\n");
    private static final int LONGEST_HEAD = 32;
    private static final int SALT_BYTES = 16;
    private static final int NONCE_BYTES = 12;
    private static final int SUM_BYTES = 32;
    private static final int ROUNDS = 600_000;

    /** Why a file is no usable backup, as the rest of a sentence about it. */
    public static final class Unusable extends Exception {

        private static final long serialVersionUID = 1;

        Unusable(String why) {
            super(why);
        }
    }

    public byte[] encrypted(String passphrase) {
        var content = Json.object().put("cluster", cluster).put("at", at.toString())
                .put("configuration", ConfigurationJson.json(configuration))
                .put("secrets", Json.texts(secrets))
                .put("history", Json.texts(history)).done();
        var magic = (MAGIC + FORMAT + "\n").getBytes(StandardCharsets.US_ASCII);
        var chance = new byte[SALT_BYTES + NONCE_BYTES];
        new SecureRandom().nextBytes(chance);
        var head = joined(magic, chance);
        try {
            var packed = new ByteArrayOutputStream();
            try (var out = new GZIPOutputStream(packed)) {
                out.write(content.bytes());
            }
            var whole = joined(head,
                    cipher(Cipher.ENCRYPT_MODE, passphrase, head).doFinal(packed.toByteArray()));
            return joined(whole, sum(whole, whole.length));
        } catch (IOException | GeneralSecurityException e) {
            throw new IllegalStateException("every JDK can compress and encrypt in memory", e);
        }
    }

    /** Checks what can be checked without the passphrase, and returns the length of the head. */
    public static int check(byte[] file) throws Unusable {
        var start = new String(file, 0, Math.min(file.length, LONGEST_HEAD), StandardCharsets.ISO_8859_1);
        var head = HEAD.matcher(start);
        if (!head.lookingAt()) {
            throw new Unusable(whatElse(start));
        }
        if (Integer.parseInt(head.group(1)) != FORMAT) {
            throw new Unusable("has format " + head.group(1) + ", and this version reads " + FORMAT
                    + "; restore it with a newer Quorate");
        }
        int length = head.end() + SALT_BYTES + NONCE_BYTES;
        int end = file.length - SUM_BYTES;
        if (end < length || !Arrays.equals(sum(file, end), Arrays.copyOfRange(file, end, file.length))) {
            throw new Unusable("is damaged or cut short; use another copy");
        }
        return length;
    }

    private static String whatElse(String start) {
        if (start.startsWith(GZIP)) {
            return "is packed with gzip; unpack it first";
        }
        return start.contains(MAGIC)
                ? "was copied or saved as text, which has damaged it; copy it again as a binary file"
                : "is not a file of crm cluster backup; for a saved configuration: crm configure load";
    }

    public static BackupFile decrypted(byte[] file, String passphrase) throws Unusable {
        int head = check(file);
        try (var in = new GZIPInputStream(new ByteArrayInputStream(
                cipher(Cipher.DECRYPT_MODE, passphrase, Arrays.copyOf(file, head)).doFinal(file, head,
                        file.length - SUM_BYTES - head)))) {
            var content = JsonAt.root(Json.read(in.readNBytes(MOST_BYTES)));
            return new BackupFile(content.text("cluster"), content.field("at").instant(),
                    ConfigurationJson.configuration(content.field("configuration")), content.texts("secrets"),
                    content.texts("history"));
        } catch (GeneralSecurityException e) {
            throw new Unusable("was made under another passphrase");
        } catch (IOException | CodecException e) {
            throw new Unusable("has content that this version cannot read (" + e.getMessage()
                    + "); restore it with a newer Quorate");
        }
    }

    /** The head ends with the salt and the nonce, and is authenticated too. */
    private static Cipher cipher(int mode, String passphrase, byte[] head) throws GeneralSecurityException {
        int nonce = head.length - NONCE_BYTES;
        var key = SecretKeyFactory.getInstance("PBKDF2WithHmacSHA256")
                .generateSecret(
                        new PBEKeySpec(Normalizer.normalize(passphrase, Normalizer.Form.NFC).toCharArray(),
                                Arrays.copyOfRange(head, nonce - SALT_BYTES, nonce), ROUNDS, 256));
        var cipher = Cipher.getInstance("AES/GCM/NoPadding");
        cipher.init(mode, new SecretKeySpec(key.getEncoded(), "AES"),
                new GCMParameterSpec(128, head, nonce, NONCE_BYTES));
        cipher.updateAAD(head);
        return cipher;
    }

    private static byte[] sum(byte[] bytes, int length) {
        try {
            var digest = MessageDigest.getInstance("SHA-256");
            digest.update(bytes, 0, length);
            return digest.digest();
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every JDK has SHA-256", e);
        }
    }

    private static byte[] joined(byte[] first, byte[] second) {
        return ByteBuffer.allocate(first.length + second.length).put(first).put(second).array();
    }
}
