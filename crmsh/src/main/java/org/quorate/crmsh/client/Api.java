package org.quorate.crmsh.client;

import java.nio.file.Path;
import java.time.Duration;
import org.quorate.codec.Json;

/** The shell's backend: this node's daemon, or a file in its place. For one thread. */
public interface Api extends AutoCloseable {

    static Api at(DaemonPlace place) {
        return place.cib().<Api>map(CibFile::new)
                .orElseGet(() -> new ApiClient(place.socket(), place.remote()));
    }

    static Api onFile(Path cib) {
        return new CibFile(cib);
    }

    /** Sends a query and waits up to the limit for the reply. */
    CallResult get(String pathAndQuery, Duration limit);

    /** Sends a change and waits up to the limit for the reply. */
    CallResult post(String path, Json body, Duration limit);

    @Override
    void close();
}
