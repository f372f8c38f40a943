package org.quorate.crmsh.demo;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import org.quorate.crmsh.lab.Lab;
import org.quorate.crmsh.lab.LabNode;
import org.quorate.crmsh.lab.Poller;

/** The service that a demo runs, and its client. */
interface Service {

    /** The primitive that serves clients. */
    String server();

    /** The service address, for display. */
    String place();

    /** Outages shorter than this are noise from a busy machine and are not reported. */
    Duration noiseLimit();

    /** Starts a client that polls the service. */
    Poller poll(Lab lab) throws IOException;

    /** Puts the configuration on a node's disk and returns its path there. */
    Path writeTo(LabNode node) throws IOException;
}
