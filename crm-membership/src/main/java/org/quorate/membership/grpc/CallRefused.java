package org.quorate.membership.grpc;

import java.io.IOException;

/** The peer has ended a call without a reply. So the connection works. */
public final class CallRefused extends IOException {

    private static final long serialVersionUID = 1;

    CallRefused(String why) {
        super(why);
    }
}
