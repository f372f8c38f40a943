package org.quorate.state;

import java.time.Duration;

/**
 * What an owner does with a resource when its lease ends (docs/design/terms.md).
 *
 * @param grace how long it leaves the resource alone
 * @param stopTime how much longer than the isolation budget a stop may then take
 * @param takeoverWait how long after its last lease the resource has certainly ended
 */
public record Terms(Guard guard, Duration grace, Duration stopTime, Wait takeoverWait) {}
