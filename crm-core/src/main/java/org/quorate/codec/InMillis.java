package org.quorate.codec;

import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;

/** Writes a duration in whole milliseconds, as in {@code 2000ms}. Others take their largest unit. */
@Retention(RetentionPolicy.RUNTIME)
@interface InMillis {
}
