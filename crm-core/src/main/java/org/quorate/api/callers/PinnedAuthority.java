package org.quorate.api.callers;

import java.security.GeneralSecurityException;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.function.Predicate;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;
import javax.net.ssl.X509TrustManager;

/**
 * Trusts a server whose certificate comes from the CA that a token names. It ignores the certificates' dates,
 * so that a wrong clock gets an error of its own.
 *
 * @param pin the CA's, from {@link Tokens#pin}
 * @param isExpected tests the subject of the server's certificate
 * @param refusal what the user is told of any other server
 */
public record PinnedAuthority(String pin, Predicate<String> isExpected,
        String refusal) implements X509TrustManager {

    /**
     * What a client with a pin offers by ALPN. It then gets the cluster's certificate, also from a node that
     * shows the company's to all others.
     */
    public static final String PROTOCOL = "quorate-pinned";

    /** A client's context for TLS 1.3. */
    public SSLContext context() throws GeneralSecurityException {
        var context = SSLContext.getInstance("TLSv1.3");
        context.init(null, new TrustManager[]{this}, null);
        return context;
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String type) throws CertificateException {
        if (chain.length != 2 || !Tokens.pin(chain[1].getEncoded()).equals(pin)
                || !isExpected.test(chain[0].getSubjectX500Principal().getName())) {
            throw new CertificateException(refusal);
        }
        try {
            chain[0].verify(chain[1].getPublicKey());
        } catch (GeneralSecurityException e) {
            throw new CertificateException("its certificate is forged", e);
        }
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String type) throws CertificateException {
        throw new CertificateException("a caller accepts no calls");
    }

    @Override
    public X509Certificate[] getAcceptedIssuers() {
        return new X509Certificate[0];
    }
}
