package org.quorate.inventory;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.extension.ExtendWith;

/** Makes {@code bin/found} list each case of this test under its display name, with its result. */
@Target(ElementType.METHOD)
@Retention(RetentionPolicy.RUNTIME)
@ExtendWith(CaseRecorder.class)
public @interface Listed {

    /** The kind of case, such as "planted bug". */
    String value();
}
