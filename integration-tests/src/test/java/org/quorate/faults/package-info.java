/**
 * Injects real faults into real processes and checks the result from outside. A canary records when and where
 * it runs. A client records which configuration changes were acknowledged.
 */
@NullMarked
package org.quorate.faults;

import org.jspecify.annotations.NullMarked;
