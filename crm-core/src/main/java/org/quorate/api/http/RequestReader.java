package org.quorate.api.http;

import java.io.EOFException;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.Optional;
import java.util.function.Supplier;
import org.apache.hc.core5.http.ContentLengthStrategy;
import org.apache.hc.core5.http.Header;
import org.apache.hc.core5.http.HttpException;
import org.apache.hc.core5.http.HttpHeaders;
import org.apache.hc.core5.http.HttpVersion;
import org.apache.hc.core5.http.MalformedChunkCodingException;
import org.apache.hc.core5.http.MessageConstraintException;
import org.apache.hc.core5.http.MessageHeaders;
import org.apache.hc.core5.http.UnsupportedHttpVersionException;
import org.apache.hc.core5.http.config.Http1Config;
import org.apache.hc.core5.http.impl.DefaultContentLengthStrategy;
import org.apache.hc.core5.http.impl.io.AbstractMessageParser;
import org.apache.hc.core5.http.impl.io.ChunkedInputStream;
import org.apache.hc.core5.http.impl.io.ContentLengthInputStream;
import org.apache.hc.core5.http.impl.io.SessionInputBufferImpl;
import org.apache.hc.core5.http.io.SessionInputBuffer;
import org.apache.hc.core5.http.message.BasicHttpRequest;
import org.apache.hc.core5.http.message.BasicLineParser;
import org.apache.hc.core5.http.message.RequestLine;
import org.apache.hc.core5.util.CharArrayBuffer;

/** Reads the requests of one connection with Apache HttpCore's parsers, within the API's limits. */
final class RequestReader {

    /** The size limit of the request line and headers, in bytes. */
    static final int LONGEST_HEAD = 16 << 10;

    /** How much of an oversized body is read and discarded, so that its sender gets to read the reply. */
    private static final long DISCARD_LIMIT = 64L << 20;

    private static final int MOST_TRAILERS = 16;

    private final SessionInputBuffer buffer = new SessionInputBufferImpl(LONGEST_HEAD);
    private final Source source;

    /** @param length that of the body; negative if it comes in chunks */
    record Head(RequestLine line, MessageHeaders fields, long length) {

        String token() {
            var words = field(HttpHeaders.AUTHORIZATION).orElse("").split(" +", 2);
            return words.length == 2 && words[0].equalsIgnoreCase("Bearer") ? words[1] : "";
        }

        boolean isLast() {
            return field(HttpHeaders.CONNECTION).map("close"::equalsIgnoreCase)
                    .orElse(line.getProtocolVersion().lessEquals(HttpVersion.HTTP_1_0));
        }

        boolean awaitsContinue() {
            return field(HttpHeaders.EXPECT).filter("100-continue"::equalsIgnoreCase).isPresent();
        }

        private Optional<String> field(String name) {
            return Optional.ofNullable(fields.getLastHeader(name)).map(Header::getValue);
        }
    }

    /** @param progress runs whenever bytes have arrived */
    RequestReader(InputStream in, Runnable progress) {
        source = new Source(in, progress);
    }

    /**
     * Reads the request line and the headers.
     *
     * @throws EOFException if the caller has closed the connection
     */
    Head head() throws IOException {
        source.limit((long) LONGEST_HEAD - buffer.length(), () -> new CallRefusal(Reply.MALFORMED, "",
                "the head of the request is longer than " + LONGEST_HEAD + " bytes"));
        try {
            var text = new CharArrayBuffer(64);
            buffer.readLine(text, source);
            if (text.toString().matches("[A-Z]+ /\\S*")) {
                // Some load balancers name no version.
                text.append(" HTTP/1.0");
            }
            var line = BasicLineParser.INSTANCE.parseRequestLine(text);
            if (line.getProtocolVersion().getMajor() != 1) {
                throw new UnsupportedHttpVersionException(line.getProtocolVersion());
            }
            var message = new BasicHttpRequest(line.getMethod(), "/");
            message.setHeaders(AbstractMessageParser.parseHeaders(buffer, source, LONGEST_HEAD, LONGEST_HEAD,
                    BasicLineParser.INSTANCE));
            long length = DefaultContentLengthStrategy.INSTANCE.determineLength(message);
            return new Head(line, message, length == ContentLengthStrategy.UNDEFINED ? 0 : length);
        } catch (HttpException | IllegalArgumentException e) {
            throw new CallRefusal(Reply.MALFORMED, "", "this is not an HTTP/1.1 request: " + e.getMessage());
        } finally {
            source.unlimit();
        }
    }

    byte[] body(int length) throws IOException {
        try {
            return new ContentLengthInputStream(buffer, source, length).readAllBytes();
        } catch (EOFException _) {
            throw new CallRefusal(Reply.MALFORMED, "", "the body ends before its " + length + " bytes");
        }
    }

    /** Reads a body that comes in chunks. Their sizes and the trailer may take as many bytes again. */
    byte[] chunks(int most) throws IOException {
        var tooLarge = new CallRefusal(Reply.TOO_LARGE, "", "the body is longer than " + most + " bytes");
        source.limit(2L * most, () -> tooLarge);
        try {
            var body = new ChunkedInputStream(buffer, source, Http1Config.custom()
                    .setMaxLineLength(LONGEST_HEAD).setMaxHeaderCount(MOST_TRAILERS).build())
                    .readNBytes(most + 1);
            if (body.length > most) {
                throw tooLarge;
            }
            return body;
        } catch (EOFException | MalformedChunkCodingException | MessageConstraintException e) {
            throw new CallRefusal(Reply.MALFORMED, "", "the body's chunks are broken: " + e.getMessage());
        } finally {
            source.unlimit();
        }
    }

    /** Discards that many bytes, up to {@link #DISCARD_LIMIT}. */
    void discard(long length) throws IOException {
        try {
            new ContentLengthInputStream(buffer, source, Math.min(length, DISCARD_LIMIT)).close();
        } catch (EOFException _) {
            // The caller may still read the reply.
        }
    }

    /** The parsers would take the end of the input for the end of a head, and limit only single lines. */
    private static final class Source extends FilterInputStream {

        private final Runnable progress;
        private long allowed = Long.MAX_VALUE;
        private Supplier<RuntimeException> excess = IllegalStateException::new;

        Source(InputStream in, Runnable progress) {
            super(in);
            this.progress = progress;
        }

        void limit(long bytes, Supplier<RuntimeException> beyond) {
            allowed = bytes;
            excess = beyond;
        }

        void unlimit() {
            allowed = Long.MAX_VALUE;
        }

        @Override
        public int read(byte[] bytes, int offset, int length) throws IOException {
            if (allowed <= 0) {
                throw excess.get();
            }
            int count = in.read(bytes, offset, (int) Math.min(length, allowed));
            if (count < 0) {
                throw new EOFException("the caller has closed it");
            }
            allowed -= count;
            progress.run();
            return count;
        }
    }
}
