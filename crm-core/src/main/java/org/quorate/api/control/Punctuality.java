package org.quorate.api.control;

import java.time.Duration;
import org.quorate.membership.ThreadPriority;
import org.quorate.membership.Vitals;

/**
 * How well this daemon meets its deadlines. Each figure is the worst of the last minute.
 *
 * @param loop the event loop's priority
 * @param loopDelay how long an event waited for the loop
 * @param guardLeft the time left until the guardian's deadline when it was extended; zero if it was not
 */
public record Punctuality(Vitals heartbeats, ThreadPriority loop, Duration loopDelay, Duration guardLeft) {}
