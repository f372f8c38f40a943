package org.quorate.membership.grpc;

/**
 * A method that gives one reply to each request.
 *
 * @param path {@code /SERVICE/METHOD}
 */
public record GrpcMethod(String path, Requests requests) {

    /** How many requests one stream carries. */
    public enum Requests {
        ONE, MANY
    }
}
